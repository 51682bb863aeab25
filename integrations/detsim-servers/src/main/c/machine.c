/* The fixed facts of the simulated machine: two cores, 4 GB of memory, and one user without privileges. machine.txt has its files. */
#include "tracer.h"

#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#define CORE_MASK 3L

void set_default_limits(Process *process) {
    for (int i = 0; i < RLIM_NLIMITS; i++) process->limits[i] = (struct rlimit){RLIM_INFINITY, RLIM_INFINITY};
    process->limits[RLIMIT_NOFILE] = (struct rlimit){65536, 65536};
    process->limits[RLIMIT_STACK].rlim_cur = STACK_BYTES;
    process->limits[RLIMIT_CORE].rlim_cur = 0;
}

static long exchange_limit(Thread *t, unsigned resource, long wanted, long previous) {
    if (resource >= RLIM_NLIMITS) return -EINVAL;
    struct rlimit old = t->process->limits[resource], limit = wanted ? GET(t, wanted, struct rlimit) : old;
    if (limit.rlim_cur > limit.rlim_max) return -EINVAL;
    if (limit.rlim_max > old.rlim_max) return -EPERM;
    t->process->limits[resource] = limit;
    return PUT(t, previous, old);
}

static long put_names(Thread *t) {
    struct utsname names = {.sysname = "Linux", .release = "6.1.0", .version = "#1 SMP", .machine = "x86_64"};
    snprintf(names.nodename, sizeof names.nodename, "%s", host_name);
    return PUT(t, t->arg[0], names);
}

static long set_ids(Thread *t, int count) {
    for (int i = 0; i < count; i++) {
        if ((int) t->arg[i] != USER_ID && (int) t->arg[i] != -1) return -EPERM;
    }
    return 0;
}

static long put_no_capabilities(Thread *t) {
    struct __user_cap_data_struct none[2] = {{0}};
    if (GET(t, t->arg[0], int) == _LINUX_CAPABILITY_VERSION_3) return put(t, t->arg[1], none, sizeof none);
    return PUT(t, t->arg[0], _LINUX_CAPABILITY_VERSION_3) ?: t->arg[1] ? -EINVAL : 0;
}

static long control_process(Thread *t) {
    enum { NAME_MEMORY = 0x53564d41, GET_AUXILIARY_VECTOR = 0x41555856 }; /* Older headers lack these. */
    switch ((int) t->arg[0]) {
    case PR_SET_NAME: case PR_GET_NAME: case PR_GET_DUMPABLE: case PR_SET_THP_DISABLE: case PR_GET_THP_DISABLE: case PR_SET_NO_NEW_PRIVS:
    case PR_SET_PDEATHSIG:
        return KERNEL;
    case PR_SET_DUMPABLE: case PR_SET_TIMERSLACK: return 0; /* There are no core dumps, and no real timers. */
    case PR_CAPBSET_READ: case NAME_MEMORY: case GET_AUXILIARY_VECTOR: return -EINVAL; /* as from an older kernel */
    default: unsupported("the system call [prctl] with the option [%d]", (int) t->arg[0]);
    }
}

long machine_call(Thread *t) {
    static struct sysinfo memory = {.totalram = 4L << 30, .freeram = 2L << 30, .procs = 1, .mem_unit = 1};
    long *arg = t->arg;
    switch (t->call) {
    case SYS_getrandom: return put_random(t, arg[0], arg[1]);
    case SYS_uname: return put_names(t);
    case SYS_sysinfo: return put(t, arg[0], &memory, sizeof memory);
    case SYS_getrusage: return PUT(t, arg[1], (struct rusage){0});
    case SYS_getrlimit: return exchange_limit(t, arg[0], 0, arg[1]);
    case SYS_setrlimit: return exchange_limit(t, arg[0], arg[1], 0);
    case SYS_prlimit64: return !(int) arg[0] || (int) arg[0] == t->process->id ? exchange_limit(t, arg[1], arg[2], arg[3]) : -EPERM;
    case SYS_prctl: return control_process(t);
    case SYS_getuid: case SYS_geteuid: case SYS_getgid: case SYS_getegid: return USER_ID;
    case SYS_getresuid: case SYS_getresgid: return PUT(t, arg[0], USER_ID) ?: PUT(t, arg[1], USER_ID) ?: PUT(t, arg[2], USER_ID);
    case SYS_setuid: case SYS_setgid: return set_ids(t, 1);
    case SYS_setreuid: case SYS_setregid: return set_ids(t, 2);
    case SYS_setresuid: case SYS_setresgid: return set_ids(t, 3);
    case SYS_getgroups: return 0;
    case SYS_capget: return put_no_capabilities(t);
    case SYS_setgroups: case SYS_capset: return -EPERM;
    case SYS_getcpu: return PUT(t, arg[0], 0) ?: PUT(t, arg[1], 0);
    case SYS_sched_getaffinity: return PUT(t, arg[2], CORE_MASK) ?: (long) sizeof CORE_MASK;
    case SYS_sched_getparam: return PUT(t, arg[1], 0);
    case SYS_getpriority: return NZERO;
    /* These only affect speed on a real machine. */
    case SYS_sched_setaffinity: case SYS_sched_getscheduler: case SYS_sched_setscheduler: case SYS_sched_setparam: case SYS_setpriority:
    case SYS_ioprio_set: case SYS_mlock: case SYS_mlock2: case SYS_munlock: case SYS_mlockall: case SYS_munlockall:
        return 0;
    default: return UNHANDLED;
    }
}
