/* Gives client backends process IDs that follow from the order of their connections, and reports the signals between them. */
#include "lockstep.h"

#include <sys/mman.h>
#include <sys/wait.h>

/* Linux has no process with such a large ID. */
enum { FIRST_ID = 5000000, MOST_BACKENDS = 1 << 20 };

pid_t backend_id;
/* Shared by all processes of the server. The postmaster reaps a backend some time after it has exited. */
static struct backend { pid_t real_pid; int has_exited; } *backends;
static int forked;
static int accepted = -1;

__attribute__((constructor)) static void share_backends(void) {
    backends = mmap(NULL, MOST_BACKENDS * sizeof *backends, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (backends == MAP_FAILED) perror("detsim: mmap"), _exit(1);
    share_helper_state();
}

__attribute__((destructor)) static void report_exit(void) {
    if (!backend_id) return;
    backends[backend_id - FIRST_ID].has_exited = 1;
    exchange();
    report(EXITED, 0, "", 0);
}

/* A backend whose client sends no startup packet in time leaves with status 1, without running destructors. */
REPLACES void _exit(int status) {
    if (status == 1) report_exit();
    REAL(_exit)(status);
    __builtin_unreachable();
}

REPLACES int accept(int listener, __SOCKADDR_ARG address, socklen_t *length) {
    accepted = REAL(accept)(listener, address, length);
    if (accepted >= 0) read_ends(accepted, SOCKET_ADDRESS(address), length);
    return accepted;
}

static void become_backend(int index, int client) {
    await_helpers();
    backend_id = FIRST_ID + index;
    seed_random(index);
    set_start_time();
    install_statement_hooks();
    open_channel(client);
}

/* The process that the postmaster forks after an accept is the backend of that connection. */
REPLACES pid_t fork(void) {
    require_own_directory();
    if (backend_id) refuse_program();
    int client = accepted;
    accepted = -1;
    if (client < 0) return REAL(fork)();
    if (forked == MOST_BACKENDS - 1) return errno = EAGAIN, -1;

    int index = ++forked;
    pid_t pid = REAL(fork)();
    if (pid < 0) return pid;
    backends[index].real_pid = pid ? pid : REAL(getpid)();
    if (pid) return FIRST_ID + index;
    become_backend(index, client);
    return 0;
}

REPLACES pid_t getpid(void) {
    return backend_id ? backend_id : REAL(getpid)();
}

REPLACES pid_t waitpid(pid_t which, int *status, int options) {
    pid_t pid = REAL(waitpid)(which, status, options);
    for (int i = forked; pid > 0 && i > 0; i--) {
        if (backends[i].real_pid == pid) {
            backends[i] = (struct backend){0, 1};
            return FIRST_ID + i;
        }
    }
    return pid;
}

/* A negative ID stands for the process group of a backend. */
REPLACES int kill(pid_t pid, int signal) {
    int index = abs(pid) - FIRST_ID;
    if (backend_id && signal == SIGHUP) fail("pg_reload_conf is not supported. Change settings with SET or ALTER DATABASE instead");
    if (index <= 0) return REAL(kill)(pid, signal);
    pid_t real = index < MOST_BACKENDS && !backends[index].has_exited ? backends[index].real_pid : 0;
    if (!real) return errno = ESRCH, -1;
    if (backend_id && signal && abs(pid) != backend_id) report(SIGNALED, abs(pid), "", 0);
    return REAL(kill)(pid < 0 ? -real : real, signal);
}
