/*
 * The frames between a backend and the simulation. Postgres gets one end of a socket pair in place of the accepted connection, and takes it
 * for the simulated TCP connection.
 */
#include "lockstep.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

enum { MOST_CPU_SECONDS = 60, SERVER_PORT = 5432 };

struct go now;
static int control = -1; /* the accepted connection */
static int pump = -1;    /* our end of the socket pair */
static char *inbox;
static size_t inbox_length;
static enum { OPEN, ENDING, ENDED } input;
/* Before version 17, the postmaster configures the connection, and the backend inherits these variables. */
static int connection = -1; /* the descriptor that postgres knows */
static struct ends ends;
static struct keep_alive { int32_t idle, interval, count; } keep_alive;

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

[[noreturn]] void fail(const char *why) {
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
    if (now.flags & TERMINATE) raise(SIGTERM);
}

void park(int64_t deadline, const char *reason) {
    report(PARKED, deadline, reason, strlen(reason));
    await_go();
}

int64_t ask_for_delay(void) {
    report(ASKS_FOR_DELAY, 0, "", 0);
    await_go();
    return now.delay;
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
    report(KEEP_ALIVE, 0, &keep_alive, sizeof keep_alive);
}

/* Postgres always passes a sockaddr_storage. */
static void to_address(const unsigned char ip[16], int port, struct sockaddr *address, socklen_t *length) {
    struct sockaddr_in6 six = {.sin6_family = AF_INET6, .sin6_port = htons(port)};
    struct sockaddr_in four = {.sin_family = AF_INET, .sin_port = htons(port)};
    memcpy(&six.sin6_addr, ip, 16);
    memcpy(&four.sin_addr, ip + 12, 4);
    if (IN6_IS_ADDR_V4MAPPED(&six.sin6_addr)) memcpy(address, &four, *length = sizeof four);
    else memcpy(address, &six, *length = sizeof six);
}

/* If the JVM is gone, the address is of no importance: the backend exits at its first read. */
void read_ends(int client, struct sockaddr *address, socklen_t *length) {
    while (recv(client, &ends, sizeof ends, MSG_WAITALL) < 0 && errno == EINTR) continue;
    connection = client;
    keep_alive = (struct keep_alive){7200, 75, 9}; /* the defaults of Linux */
    to_address(ends.client, ends.port, address, length);
}

REPLACES int getsockname(int socket, __SOCKADDR_ARG address, socklen_t *length) {
    if (socket != connection) return REAL(getsockname)(socket, address, length);
    to_address(ends.server, SERVER_PORT, SOCKET_ADDRESS(address), length);
    return 0;
}

static int32_t *keep_alive_option(int name) {
    return name == TCP_KEEPIDLE    ? &keep_alive.idle
           : name == TCP_KEEPINTVL ? &keep_alive.interval
           : name == TCP_KEEPCNT   ? &keep_alive.count
                                   : NULL;
}

REPLACES int getsockopt(int socket, int level, int name, void *restrict value, socklen_t *restrict length) {
    if (socket != connection || level != IPPROTO_TCP) return REAL(getsockopt)(socket, level, name, value, length);
    *(int *)value = keep_alive_option(name) ? *keep_alive_option(name) : 0;
    return 0;
}

/* The simulated socket always has TCP_NODELAY and SO_KEEPALIVE, which postgres sets too. The limits are those of Linux. */
REPLACES int setsockopt(int socket, int level, int name, const void *value, socklen_t length) {
    if (socket != connection || level != IPPROTO_TCP) return REAL(setsockopt)(socket, level, name, value, length);
    int number = *(const int *)value;
    if (name == TCP_USER_TIMEOUT && number && backend_id) {
        fail("tcp_user_timeout is not supported, because the simulated network lacks that option. Use tcp_keepalives_idle");
    }
    if (!keep_alive_option(name)) return 0;
    if (number < 1 || number > (name == TCP_KEEPCNT ? 127 : 32767)) return errno = EINVAL, -1;
    *keep_alive_option(name) = number;
    if (backend_id) report(KEEP_ALIVE, 0, &keep_alive, sizeof keep_alive);
    return 0;
}
