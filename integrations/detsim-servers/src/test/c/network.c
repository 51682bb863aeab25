/* Sockets. The first scenario also runs on the real kernel, and uses only its own ports on the loopback address. */
#include "probe.h"

#include <ifaddrs.h>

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
