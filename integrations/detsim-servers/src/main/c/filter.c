/* The seccomp filter. A call that is in neither list stops at the tracer, which handles it or fails the run. */
#include "tracer.h"

#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <sys/prctl.h>

/* These never wait for another thread, and depend only on the process and on the files that it has open. */
static const int ALLOWED[] = {SYS_close, SYS_pwrite64, SYS_lseek, SYS_mmap, SYS_munmap, SYS_mprotect, SYS_madvise,
    SYS_epoll_ctl, SYS_rt_sigprocmask, SYS_rt_sigaction, SYS_rt_sigreturn, SYS_rt_sigpending, SYS_sigaltstack, SYS_mremap,
    SYS_pwritev, SYS_ftruncate, SYS_fadvise64, SYS_readahead, SYS_dup, SYS_dup2, SYS_dup3, SYS_pipe, SYS_pipe2,
    SYS_socketpair, SYS_shutdown, SYS_epoll_create, SYS_epoll_create1, SYS_eventfd, SYS_eventfd2, SYS_memfd_create, SYS_fchdir,
    SYS_umask, SYS_arch_prctl, SYS_set_robust_list, SYS_sched_get_priority_max, SYS_sched_get_priority_min};

/* Older headers lack these numbers. */
enum { CLOSE_RANGE = 436, OPENAT2 = 437, FACCESSAT2 = 439, EPOLL_PWAIT2 = 441, FCHMODAT2 = 452 };

/* The simulated kernel lacks these, as old or restricted kernels do. Programs expect ENOSYS from them. */
static const int ABSENT[] = {SYS_clone3, SYS_rseq, SYS_statx, CLOSE_RANGE, OPENAT2, FACCESSAT2, EPOLL_PWAIT2, FCHMODAT2,
    SYS_preadv2, SYS_pwritev2, SYS_copy_file_range, SYS_io_setup, SYS_io_uring_setup, SYS_pidfd_open, SYS_perf_event_open,
    SYS_membarrier, SYS_mincore, SYS_get_mempolicy, SYS_set_mempolicy, SYS_mbind, SYS_pkey_alloc};

const char *call_name(long call) {
    static const char *const NAMES[] = {
#include "call_names.h"
    };
    static char number[32];
    if ((size_t) call < COUNT(NAMES) && NAMES[call]) return NAMES[call];
    sprintf(number, "number %ld", call);
    return number;
}

static struct sock_filter *add_rules(struct sock_filter *next, const int *calls, size_t count, unsigned action) {
    for (size_t i = 0; i < count; i++) {
        *next++ = (struct sock_filter) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, calls[i], 0, 1);
        *next++ = (struct sock_filter) BPF_STMT(BPF_RET | BPF_K, action);
    }
    return next;
}

int install_filter(void) {
    enum { HEAD = 4 };
    struct sock_filter filter[HEAD + 2 * (COUNT(ALLOWED) + COUNT(ABSENT)) + 1] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AUDIT_ARCH_X86_64, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr))};
    struct sock_filter *next = add_rules(filter + HEAD, ALLOWED, COUNT(ALLOWED), SECCOMP_RET_ALLOW);
    next = add_rules(next, ABSENT, COUNT(ABSENT), SECCOMP_RET_ERRNO | ENOSYS);
    *next = (struct sock_filter) BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRACE);
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){COUNT(filter), filter});
}
