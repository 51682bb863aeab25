/* Sockets. The first scenario also runs on the real kernel, and uses only its own ports on the loopback address. */
#include "probe.h"

#include <ifaddrs.h>
#include <netinet/tcp.h>

static struct sockaddr_in server;

static int connected(int type) {
    int fd = socket(AF_INET, type, 0);
    SHOW(connect(fd, ADDRESS(&server), sizeof server));
    return fd;
}

static int outcome(int fd) {
    int error;
    poll(&(struct pollfd){.fd = fd, .events = POLLOUT}, 1, -1);
    getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error});
    return error;
}

static void *send_all(void *fd) {
    return (void *) write((long) fd, bytes, sizeof bytes);
}

void sockets(void) {
    int listener = socket(AF_INET, SOCK_STREAM, 0), reserved = socket(AF_INET, SOCK_STREAM, 0);
    server = (struct sockaddr_in){.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    SHOW(bind(reserved, ADDRESS(&server), sizeof server) ?: bind(listener, ADDRESS(&server), sizeof server) ?: listen(listener, 5));
    getsockname(listener, ADDRESS(&server), &(socklen_t){sizeof server});
    SHOW(bind(socket(AF_INET, SOCK_STREAM, 0), ADDRESS(&server), sizeof server));
    long client = connected(SOCK_STREAM), peer = accept(listener, NULL, NULL);
    pthread_t sender;
    pthread_create(&sender, NULL, send_all, (void *) client);
    SHOW(recv(peer, bytes, sizeof bytes, MSG_WAITALL));
    pthread_join(sender, NULL);
    SHOW(recv(peer, bytes, 1, MSG_DONTWAIT));
    SHOW(shutdown(client, SHUT_WR) ?: read(peer, bytes, 1));
    SHOW(write(peer, "a", 1) == 1 ? read(client, bytes, 9) : 0);
    SHOW(close(peer) ?: read(client, bytes, 9));

    SHOW(outcome(client = connected(SOCK_STREAM | SOCK_NONBLOCK)));
    SHOW(write(peer = accept(listener, NULL, NULL), "unread", 6));
    poll(&(struct pollfd){.fd = client, .events = POLLIN}, 1, -1);
    SHOW(close(client) ?: read(peer, bytes, 1));
    SHOW(write(peer, "a", 1));

    getsockname(reserved, ADDRESS(&server), &(socklen_t){sizeof server});
    connected(SOCK_STREAM);
    SHOW(outcome(connected(SOCK_STREAM | SOCK_NONBLOCK)));
}

/* Sends to HOST, port 7000, until the connection has had no room for a minute. */
void floods(void) {
    struct addrinfo *found;
    if (getaddrinfo(arguments[0], "7000", &(struct addrinfo){.ai_socktype = SOCK_STREAM}, &found)) {
        puts("unknown host");
        return;
    }
    memcpy(&server, found->ai_addr, sizeof server);
    int fd = connected(SOCK_STREAM), megabytes = 0;
    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &(struct timeval){60, 0}, sizeof(struct timeval));
    while (megabytes < 100 && write(fd, bytes, sizeof bytes) == sizeof bytes) megabytes++;
    puts(megabytes < 100 ? "stalled" : "never stalled");
}

/* Binds to ADDRESS, with TCP or UDP. */
void binds(void) {
    server = (struct sockaddr_in){.sin_family = AF_INET, .sin_addr = {inet_addr(arguments[0])}};
    SHOW(bind(socket(AF_INET, strcmp(arguments[1], "udp") ? SOCK_STREAM : SOCK_DGRAM, 0), ADDRESS(&server), sizeof server));
}

void interfaces(void) {
    struct ifaddrs *next;
    for (getifaddrs(&next); next; next = next->ifa_next) {
        if (next->ifa_addr) printf("%s=%s ", next->ifa_name, inet_ntoa(((struct sockaddr_in *) next->ifa_addr)->sin_addr));
    }
}

static int listening(int backlog) {
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    server = (struct sockaddr_in){.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    SHOW(bind(listener, ADDRESS(&server), sizeof server) ?: listen(listener, backlog));
    getsockname(listener, ADDRESS(&server), &(socklen_t){sizeof server});
    return listener;
}

static int events(int fd) {
    struct pollfd wanted = {.fd = fd, .events = POLLIN | POLLOUT | POLLRDHUP};
    poll(&wanted, 1, 0);
    return wanted.revents;
}

static int state(int fd) {
    struct tcp_info info;
    return getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &(socklen_t){sizeof info}) ?: info.tcpi_state;
}

/* Waits until the peer's last action has arrived. */
static void await_events(int fd, int wanted) {
    for (int i = 0; i < 1000 && (events(fd) & wanted) != wanted; i++) usleep(1000);
}

/* After the peer has ended in the way that the argument names: each sequence of three calls, with the socket's events and state. */
void endings(void) {
    bool closes = !strcmp(arguments[0], "closes"), resets = strstr(arguments[0], "resets");
    int listener = listening(5), error;
    for (int calls = 0; calls < 27; calls++) {
        int peer = socket(AF_INET, SOCK_STREAM, 0), own = connect(peer, ADDRESS(&server), sizeof server) ?: accept(listener, NULL, NULL);
        if (strstr(arguments[0], "sends") && write(peer, "ab", 2)) await_events(own, POLLIN);
        if (resets) setsockopt(peer, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
        printf("%d", state(own));
        closes || resets ? close(peer) : shutdown(peer, SHUT_WR);
        await_events(own, resets ? POLLHUP : POLLRDHUP);
        for (int left = 3, rest = calls; left--; rest /= 3) {
            printf(" | %#x %d", events(own), state(own));
            long result = rest % 3 == 0 ? read(own, bytes, 9) : rest % 3 == 1 ? write(own, "x", 1)
                                        : getsockopt(own, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error}) ?: error;
            printf(" %c=%ld", "rwe"[rest % 3], result < 0 ? -errno : result);
            if (closes && rest % 3 == 1) await_events(own, POLLHUP);
        }
        puts("");
        close(own);
        if (!closes && !resets) close(peer);
    }
    close(listener);
    int refused = connected(SOCK_STREAM | SOCK_NONBLOCK);
    await_events(refused, POLLHUP);
    SHOW(events(refused));
    SHOW(outcome(refused));
    SHOW(events(refused));
}

/* The kernel completes one handshake more than the backlog, until the program accepts. */
void backlogs(void) {
    for (int backlog = 1; backlog <= 3; backlog++) {
        int listener = listening(backlog), clients[6], count = 0;
        SHOW(state(listener));
        for (int i = 0; i < 6; i++) {
            clients[i] = connected(SOCK_STREAM | SOCK_NONBLOCK);
            count += poll(&(struct pollfd){.fd = clients[i], .events = POLLOUT}, 1, i <= backlog ? -1 : 20);
        }
        SHOW(count);
        fcntl(listener, F_SETFL, O_NONBLOCK);
        for (count = 0; count <= backlog && accept(listener, NULL, NULL) >= 0;) count++;
        SHOW(count);
    }
}
