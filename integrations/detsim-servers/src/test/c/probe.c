/* The main function, and what the tracer must refuse. */
#include "probe.h"

#include <dlfcn.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>

char **arguments;
char bytes[1 << 20];

void unknown_call(void) {
    SHOW(syscall(SYS_sched_rr_get_interval, 0, bytes));
}

static void run_without(int one, int other) {
    struct sock_filter filter[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, one, 1, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, other, 0, 1), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){5, filter});
    execv(arguments[0], arguments);
}

/* Runs a command on a system that forbids tracing, as some containers do. */
void without_ptrace(void) {
    run_without(SYS_ptrace, SYS_ptrace);
}

/* Runs a command without the calls that Docker's default seccomp profile forbids, and that a tracer would have a use for. */
void in_container(void) {
    run_without(SYS_personality, SYS_pidfd_getfd);
}

int main(int count, char **words) {
    if (count < 2) return 2;
    arguments = words + 2;
    setvbuf(stdout, NULL, _IOLBF, 0);
    signal(SIGPIPE, SIG_IGN);
    ((void (*)(void)) dlsym(RTLD_DEFAULT, words[1]))();
    return 0;
}
