/*
 * Copies of the program's descriptors. Docker's default profile forbids pidfd_getfd. Each process then gets a thread that the program
 * cannot see, the lender, which sends a descriptor to the tracer's socket. It runs only while the tracer waits for it.
 */
#include "tracer.h"

#include <sched.h>

#define LENDER_FLAGS (CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD | CLONE_SYSVSEM)

/* The socket for descriptors, or -1 if pidfd_getfd works. */
static int inbox = -1;

void prepare_borrowing(void) {
    int own = syscall(SYS_pidfd_open, getpid(), 0), copy = syscall(SYS_pidfd_getfd, own, own, 0);
    close(own);
    if (!close(copy)) return;
    struct loan *loan = &PAGE->loan;
    loan->target.sun_family = AF_UNIX;
    sprintf(loan->target.sun_path, "/proc/%d/cwd/loans", getpid());
    unlink(loan->target.sun_path);
    inbox = checked(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0), "socket");
    checked(bind(inbox, (struct sockaddr *) &loan->target, sizeof loan->target), "bind");
    loan->control.head = (struct cmsghdr){CMSG_LEN(sizeof(int)), SOL_SOCKET, SCM_RIGHTS};
    loan->message = (struct msghdr){.msg_name = &loan->target, .msg_namelen = sizeof loan->target, .msg_control = &loan->control,
                                    .msg_controllen = sizeof loan->control};
}

/* Returns a descriptor that refers to a process, or -1 if none is needed. */
int open_process(pid_t pid) {
    return inbox < 0 ? checked(syscall(SYS_pidfd_open, pid, 0), "pidfd_open") : -1;
}

/* Runs the lender until the filter stops it at its next call. Returns false if its process has been killed. */
static bool advance(Process *process) {
    int status;
    ptrace(PTRACE_CONT, process->lender, 0, 0);
    return TEMP_FAILURE_RETRY(waitpid(process->lender, &status, __WALL)) > 0 && WIFSTOPPED(status);
}

/* If the process needs a lender, starts it in place of the thread's call, which the thread then repeats. Returns whether it has. */
bool start_lender(Thread *t) {
    Process *process = t->process;
    if (inbox < 0 || process->lender) return false;
    if (begin_call(t, SYS_clone, (long[6]){LENDER_FLAGS}) >> 8 == 0) {
        errno = -call_result(t);
        checked(-1, "clone");
    }
    long tid;
    ptrace(PTRACE_GETEVENTMSG, t->tid, 0, &tid);
    await_first_stop(process->lender = tid);
    struct user_regs_struct regs = t->regs;
    regs.rip = in_page(lend_descriptors);
    regs.orig_rax = -1;
    regs.rbx = (long) &PAGE->loan.message;
    regs.rbp = (long) &PAGE->loan.results;
    ptrace(PTRACE_SETREGS, tid, 0, &regs);
    ptrace(PTRACE_SETSIGMASK, tid, sizeof(uint64_t), &(uint64_t){-1});
    advance(process);
    resume(t, PTRACE_SYSCALL, 0);
    rewind_call(t);
    return true;
}

static int borrow_from_lender(Process *process, int fd) {
    struct loan *loan = &PAGE->loan;
    *(int *) CMSG_DATA(&loan->control.head) = fd;
    /* A program that has just replaced another has no lender until its first call. */
    if (!process->lender || !advance(process) || !advance(process)) return -1;
    errno = -MIN(loan->results.socket, loan->results.sendmsg);
    if (loan->results.socket >= 0 && errno == EBADF) return -1;
    checked(MIN(loan->results.socket, loan->results.sendmsg), "passing a descriptor to the tracer");
    __typeof__(loan->control) control;
    struct msghdr message = {.msg_control = &control, .msg_controllen = sizeof control};
    checked(recvmsg(inbox, &message, MSG_DONTWAIT | MSG_CMSG_CLOEXEC), "recvmsg");
    errno = EMFILE;
    int copy = checked(message.msg_controllen ? *(int *) CMSG_DATA(&control.head) : -1, "recvmsg");
    if (loan->results.socket != fd) return copy;
    close(copy); /* The number was free, so the lender has sent its own socket. */
    return -1;
}

/* Returns a copy of one of the program's descriptors, which the caller must close, or -1 if it is not open. */
int borrow(Process *process, int fd) {
    if (inbox >= 0) return borrow_from_lender(process, fd);
    int copy = syscall(SYS_pidfd_getfd, process->pidfd, fd, 0);
    return copy < 0 && errno == EBADF ? -1 : checked(copy, "pidfd_getfd");
}

/* Returns -EBADF if the descriptor is closed, or only names a path. */
long stat_open_file(Process *process, int fd, struct stat *file) {
    int copy = borrow(process, fd);
    bool is_open = !fstat(copy, file) && !(fcntl(copy, F_GETFL) & O_PATH);
    close(copy);
    return is_open ? 0 : -EBADF;
}
