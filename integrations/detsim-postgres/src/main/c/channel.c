/* The frames between a backend and the simulation. Postgres gets one end of a socket pair in place of the accepted connection. */
#include "lockstep.h"

#include <fcntl.h>

enum { MOST_CPU_SECONDS = 60 };

struct go now;
static int control = -1; /* the accepted connection */
static int pump = -1;    /* our end of the socket pair */
static char *inbox;
static size_t inbox_length;
static enum { OPEN, ENDING, ENDED } input;

/* If the JVM is gone, so is any reason to go on. */
static void receive(void *bytes, size_t length) {
    for (char *at = bytes; length > 0;) {
        ssize_t n = read(control, at, length);
        if (n < 0 && errno == EINTR) continue;
        if (n <= 0) _exit(2);
        at += n, length -= n;
    }
}

static void transmit(const void *bytes, size_t length) {
    for (const char *at = bytes; length > 0;) {
        ssize_t n = send(control, at, length, MSG_NOSIGNAL);
        if (n < 0 && errno == EINTR) continue;
        if (n <= 0) _exit(2);
        at += n, length -= n;
    }
}

void report(enum report_kind kind, int64_t value, const void *bytes, size_t length) {
    struct report head = {value, kind, backend_id, length, 0};
    char frame[1024];
    if (sizeof head + length <= sizeof frame) { /* one system call, and one wakeup of the JVM */
        memcpy(frame, &head, sizeof head);
        memcpy(frame + sizeof head, bytes, length);
        transmit(frame, sizeof head + length);
    } else {
        transmit(&head, sizeof head);
        transmit(bytes, length);
    }
}

_Noreturn void fail(const char *why) {
    report(FAILED, 0, why, strlen(why));
    _exit(2);
}

/* Moves output to the simulation, and input to postgres. */
void exchange(void) {
    static char buffer[65536];
    for (ssize_t n; (n = read(pump, buffer, sizeof buffer)) > 0;) report(OUTPUT, 0, buffer, n);
    ssize_t sent = inbox_length ? send(pump, inbox, inbox_length, MSG_NOSIGNAL) : 0;
    if (sent > 0) memmove(inbox, inbox + sent, inbox_length -= sent);
    if (input == ENDING && !inbox_length) input = ENDED, shutdown(pump, SHUT_WR);
}

static void await_go(void) {
    receive(&now, sizeof now);
    inbox = realloc(inbox, inbox_length + now.length + 1);
    if (!inbox) fail("the backend has no memory for its client's input");
    receive(inbox + inbox_length, now.length);
    inbox_length += now.length;
    if (now.flags & END_OF_INPUT && input == OPEN) input = ENDING;
    REAL(setitimer)(ITIMER_PROF, &(struct itimerval){.it_value.tv_sec = MOST_CPU_SECONDS}, NULL);
}

void park(int64_t deadline, const char *reason) {
    report(PARKED, deadline, reason, strlen(reason));
    await_go();
}

static void on_cpu_limit(int signal) {
    (void)signal;
    fail("a statement used 60 s of CPU time. Virtual time stands still while a statement works, so no timeout can end it");
}

void open_channel(int client) {
    int pair[2];
    control = fcntl(client, F_DUPFD_CLOEXEC, 0);
    if (control < 0 || socketpair(AF_UNIX, SOCK_STREAM, 0, pair) || dup2(pair[0], client) < 0) _exit(2);
    close(pair[0]);
    pump = pair[1];
    fcntl(pump, F_SETFL, O_NONBLOCK);
    signal(SIGPROF, on_cpu_limit);
    await_go();
}
