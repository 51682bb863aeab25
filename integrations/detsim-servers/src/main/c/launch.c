/* Starts the first process, in a state that does not depend on the JVM or on the user. */
#include "tracer.h"

#include <linux/capability.h>
#include <linux/securebits.h>

#include <sys/prctl.h>

#define TRACE_OPTIONS (PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK \
    | PTRACE_O_TRACEEXEC | PTRACE_O_TRACESYSGOOD)

/* Root gives up its capabilities, unless execve would offer them again. */
static void drop_privileges(void) {
    struct __user_cap_data_struct none[2] = {{0}};
    checked(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0), "prctl");
    if (getuid() == 0 && prctl(PR_SET_SECUREBITS, SECBIT_NOROOT)) return;
    checked(syscall(SYS_capset, &(struct __user_cap_header_struct){_LINUX_CAPABILITY_VERSION_3, 0}, none), "capset");
}

static void set_limit(int resource, rlim_t wanted) {
    struct rlimit limit;
    getrlimit(resource, &limit);
    limit.rlim_cur = MIN(wanted, limit.rlim_max);
    setrlimit(resource, &limit);
}

/* Runs in the child. Until it has stopped, its exit status is an error number. */
[[noreturn]] static void become_program(char **variables, char **command, int output, pid_t tracer) {
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) || getppid() != tracer || chdir("home")) _exit(errno);
    dup2(open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
    dup2(output, STDOUT_FILENO);
    dup2(output, STDERR_FILENO);
    umask(022);
    /* glibc refuses to reset its own two signals. */
    for (int number = 1; number < NSIG; number++) syscall(SYS_rt_sigaction, number, (long[4]){0}, NULL, sizeof(uint64_t));
    if (ptrace(PTRACE_TRACEME, 0, 0, 0) || raise(SIGSTOP) || prctl(PR_SET_TSC, PR_TSC_SIGSEGV) || install_filter()) _exit(errno);
    execve(command[0], command, variables);
    perror(command[0]);
    _exit(127);
}

/* The program's path is absolute, which tells it from the variables before it. */
void launch(char **words) {
    size_t count = 0;
    while (words[count + 1] && words[count][0] != '/') count++;
    char **variables = memcpy(allocate((count + 1) * sizeof *words), words, count * sizeof *words);
    drop_privileges();
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    sigprocmask(SIG_SETMASK, &(sigset_t){0}, NULL);
    set_limit(RLIMIT_STACK, STACK_BYTES); /* Without a limit, the kernel would place mappings from the bottom up. */
    set_limit(RLIMIT_CORE, 0);
    set_limit(RLIMIT_NOFILE, RLIM_INFINITY);
    int output = open_output(), status;
    pid_t tracer = getpid(), pid = checked(fork(), "fork");
    if (pid == 0) become_program(variables, words + count, output, tracer);
    checked(waitpid(pid, &status, 0), "waitpid");
    errno = WIFEXITED(status) ? WEXITSTATUS(status) : EPERM;
    checked(WIFSTOPPED(status) ? ptrace(PTRACE_SETOPTIONS, pid, 0, TRACE_OPTIONS) : -1, "ptrace");
    Thread *first = add_thread(pid, NULL, false);
    set_default_limits(first->process);
    if (!run_to_next_call(first)) {
        errno = EPERM;
        checked(-1, "seccomp");
    }
}
