/* The calls that create, identify, end and await threads and processes. The program sees only virtual IDs. */
#include "tracer.h"

#include <sched.h>

#define KNOWN_CLONE_FLAGS (CSIGNAL | CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_VFORK | CLONE_THREAD | CLONE_SYSVSEM \
    | CLONE_SETTLS | CLONE_PARENT_SETTID | CLONE_CHILD_CLEARTID | CLONE_CHILD_SETTID | CLONE_DETACHED)

Thread *thread_with_id(int id) {
    EACH(t, threads) {
        if (t->id == id) return t;
    }
    return NULL;
}

static Thread *adopt_child(Thread *t, long flags) {
    long tid;
    ptrace(PTRACE_GETEVENTMSG, t->tid, 0, &tid);
    await_first_stop(tid);
    Thread *child = add_thread(tid, t->process, flags & CLONE_THREAD);
    if (flags & CLONE_PARENT_SETTID) PUT(t, t->arg[2], child->id);
    if (flags & CLONE_CHILD_SETTID) PUT(child, t->arg[3], child->id);
    if (flags & CLONE_CHILD_CLEARTID) child->clear_tid = t->arg[3];
    if (flags & CLONE_VFORK) child->vfork_parent = t;
    return child;
}

static long create_child(Thread *t, long flags) {
    if (flags & ~KNOWN_CLONE_FLAGS) unsupported("the system call [clone] with the flags [%#lx]", flags & ~KNOWN_CLONE_FLAGS);
    if (!t->wait.has_begun) {
        if (resume(t, PTRACE_SYSCALL, 0) >> 8 == 0) {
            long error = call_result(t);
            errno = -error;
            return errno == EAGAIN || errno == ENOMEM ? checked(error, "clone") : error;
        }
        t->wait.progress = adopt_child(t, flags)->id;
        t->wait.ignores_signals = true;
        if (flags & CLONE_VFORK) return park(t, NEVER);
    }
    resume(t, PTRACE_SYSCALL, 0);
    return t->wait.progress;
}

/* Finds a child that has ended. `which` is as in waitpid. If there is none, returns the call's result. */
static long find_ended(Thread *t, int which, int options, Process **found) {
    bool has_child = false;
    EACH(child, processes) {
        bool is_meant = which == -1 || which == child->id || (which ? -which : t->process->group) == child->group;
        if (child->parent != t->process || child->is_reaped || !is_meant) continue;
        has_child = true;
        if (!child->is_dead) continue;
        child->is_reaped = !(options & WNOWAIT);
        if (child->is_reaped && EXECUTE(t, SYS_wait4, child->pid, 0, __WALL) < 0) return -ECHILD; /* SIGCHLD is ignored */
        *found = child;
        return 0;
    }
    return !has_child ? -ECHILD : options & WNOHANG ? 0 : restartable(t, park(t, NEVER));
}

static long wait_for_status(Thread *t) {
    Process *child = NULL;
    long result = find_ended(t, t->arg[0], t->arg[2], &child);
    if (!child) return result;
    PUT(t, t->arg[1], child->status);
    PUT(t, t->arg[3], (struct rusage){0});
    return child->id;
}

static long wait_for_info(Thread *t) {
    Process *child = NULL;
    int type = t->arg[0], id = t->arg[1];
    long result = find_ended(t, type == P_ALL ? -1 : type == P_PID ? id : -id, t->arg[3], &child);
    siginfo_t info;
    memset(&info, 0, sizeof info);
    if (child) {
        info.si_signo = SIGCHLD;
        info.si_pid = child->id;
        info.si_code = WIFEXITED(child->status) ? CLD_EXITED : CLD_KILLED;
        info.si_status = WIFEXITED(child->status) ? WEXITSTATUS(child->status) : WTERMSIG(child->status);
    }
    return result ? result : put(t, t->arg[2], &info, sizeof info);
}

static long end_thread(Thread *t) {
    EACH(other, threads) { /* The kernel would not report it. */
        if (t->call == SYS_exit && t->tid == t->process->pid && other != t && other->process == t->process) {
            unsupported("a main thread that ends before its process");
        }
    }
    begin_call(t, t->tid == t->process->pid ? SYS_exit_group : t->call, t->arg); /* A lender must end too. */
    return RESUMED;
}

static long group_call(Thread *t) {
    Thread *target = (int) t->arg[0] ? thread_with_id(t->arg[0]) : t;
    if (!target) return -ESRCH;
    if (t->call != SYS_setpgid) return target->process->group;
    target->process->group = (int) t->arg[1] ? (int) t->arg[1] : target->process->id;
    return 0;
}

long process_call(Thread *t) {
    Process *parent = t->process->parent;
    switch (t->call) {
    case SYS_clone: return create_child(t, t->arg[0]);
    case SYS_fork: return create_child(t, 0);
    case SYS_vfork: return create_child(t, CLONE_VFORK);
    case SYS_exit: case SYS_exit_group: return end_thread(t);
    case SYS_wait4: return wait_for_status(t);
    case SYS_waitid: return wait_for_info(t);
    case SYS_getpid: return t->process->id;
    case SYS_getppid: return !parent ? FIRST_ID - 1 : parent->is_dead ? 1 : parent->id;
    case SYS_gettid: case SYS_set_tid_address: return t->id;
    case SYS_getpgrp: return t->process->group;
    case SYS_setsid: return t->process->group = t->process->id;
    case SYS_getpgid: case SYS_getsid: case SYS_setpgid: return group_call(t);
    default: return UNHANDLED;
    }
}
