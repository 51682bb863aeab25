/* The calls that create, name and connect sockets. */
#include "sockets.h"

#include <linux/netlink.h>

/* The ports for bind(0). They follow the range from which the simulated network takes the ports of outgoing connections. */
enum { FIRST_FREE_PORT = 61000, FREE_PORTS = 4000 };
#define TYPE_FLAGS (SOCK_NONBLOCK | SOCK_CLOEXEC)

const char *endpoint_text(Endpoint endpoint) {
    static char text[32];
    sprintf(text, "%s:%d", inet_ntoa((struct in_addr){htonl(ADDRESS(endpoint))}), PORT(endpoint));
    return text;
}

Endpoint get_endpoint(Thread *t, long address) {
    struct sockaddr_in ip = GET(t, address, struct sockaddr_in);
    return ENDPOINT(ntohl(ip.sin_addr.s_addr), ntohs(ip.sin_port));
}

/* Stores a value in a buffer whose size the program has passed by reference. */
long put_address(Thread *t, long address, long length_address, const void *value, socklen_t length) {
    socklen_t room = GET(t, length_address, socklen_t);
    return !address ? 0 : put(t, address, value, MIN(room, length)) ?: PUT(t, length_address, length);
}

static long put_endpoint(Thread *t, Endpoint endpoint) {
    struct sockaddr_in ip = {.sin_family = AF_INET, .sin_port = htons(PORT(endpoint)), .sin_addr = {htonl(ADDRESS(endpoint))}};
    return put_address(t, t->arg[1], t->arg[2], &ip, sizeof ip);
}

static long create_socket(Thread *t) {
    int family = t->arg[0], type = t->arg[1] & ~TYPE_FLAGS, protocol = t->arg[2];
    if (family == AF_UNIX) return KERNEL;
    if (family != AF_INET && (family != AF_NETLINK || protocol != NETLINK_ROUTE)) return -EAFNOSUPPORT;
    bool is_known = (type == SOCK_STREAM || type == SOCK_DGRAM) && (!protocol || protocol == IPPROTO_TCP || protocol == IPPROTO_UDP);
    if (family == AF_INET && !is_known) return -EPROTONOSUPPORT;
    long fd = EXECUTE(t, SYS_socket, AF_UNIX, SOCK_STREAM | (t->arg[1] & TYPE_FLAGS));
    if (fd < 0) return fd;
    Socket *s = new_socket();
    s->state = family == AF_NETLINK ? NETLINK : type == SOCK_DGRAM ? UDP : FRESH;
    attach(s, t->process, fd);
    return fd;
}

static bool is_loopback(Endpoint endpoint) {
    return ADDRESS(endpoint) >> 24 == IN_LOOPBACKNET;
}

static bool is_in_use(Socket *s, Endpoint wanted) {
    drain_links(); /* finds the listeners that the program has just closed */
    EACH(other, open_sockets) {
        bool overlaps = PORT(other->local) == PORT(wanted) && (other->local == wanted || !ADDRESS(other->local) || !ADDRESS(wanted));
        if (other->state == LISTENING && overlaps && !(s->options[REUSE_PORT] && other->options[REUSE_PORT])) return true;
    }
    return false;
}

static long bind_to(Socket *s, Endpoint wanted) {
    static int used_ports;
    if (s->state == UDP) unsupported("the UDP port [%s]", endpoint_text(wanted));
    if (ADDRESS(wanted) && ADDRESS(wanted) != host_address && !is_loopback(wanted)) {
        refuse("let the server bind to 0.0.0.0, or to the name of its node", "the address [%s], which is not the node's own,", endpoint_text(wanted));
    }
    if (s->local) return -EINVAL;
    if (!PORT(wanted)) wanted |= FIRST_FREE_PORT + used_ports++ % FREE_PORTS;
    if (is_in_use(s, wanted)) return -EADDRINUSE;
    s->local = wanted;
    return 0;
}

static long listen_on(Socket *s, int backlog) {
    if (s->state != FRESH) return s->state == LISTENING ? 0 : -EINVAL;
    if (s->local ? is_in_use(s, s->local) : bind_to(s, 0) != 0) return -EADDRINUSE;
    s->state = LISTENING;
    send_frame((struct frame){LISTEN, s->id, .a = s->options[REUSE_PORT], .b = s->local, .c = backlog}, NULL);
    return 0;
}

/* Clients stay in the simulated backlog until the program accepts them. Returns 0 once the JVM has been asked for one. */
static long request_client(Thread *t, Socket *listener, int copy) {
    flush_links();
    long result = await_ready(t, POLLIN);
    if (result != KERNEL) return result;
    char mark;
    if ((result = recv(copy, &mark, 1, MSG_DONTWAIT)) != 1) return result ? -EAGAIN : -EINVAL;
    send_frame((struct frame){ACCEPT, .id = listener->id}, NULL);
    unwatch(t);
    t->wait = (struct wait){.progress = 1, .ignores_signals = true};
    return 0;
}

static long accept_client(Thread *t, Socket *listener, int copy) {
    if (listener->state != LISTENING || listener->end < 0) return -EINVAL;
    long result = t->wait.progress ? 0 : request_client(t, listener, copy);
    if (result) return result;
    Socket *s = open_sockets;
    while (s && s->listener != listener->id) s = s->next;
    if (!s) return park(t, NEVER);
    long fd = EXECUTE(t, SYS_socket, AF_UNIX, SOCK_STREAM | (t->call == SYS_accept4 ? t->arg[3] & TYPE_FLAGS : 0));
    errno = -fd;
    attach(s, t->process, checked(fd, "socket"));
    s->listener = 0;
    memcpy(s->options, listener->options, sizeof s->options);
    send_options(s);
    flush_links();
    return put_endpoint(t, s->peer) ?: fd;
}

/* Connecting a UDP socket sends nothing. Programs do it to find their own address. */
static long connect_to(Thread *t, Socket *s, int copy) {
    bool is_first = s->state == FRESH;
    if (is_first || s->state == UDP) {
        s->peer = get_endpoint(t, t->arg[1]);
        if (!ADDRESS(s->peer)) s->peer |= ENDPOINT(INADDR_LOOPBACK, 0);
        s->local = ENDPOINT(is_loopback(s->peer) ? INADDR_LOOPBACK : host_address, PORT(s->local));
        if (s->state == UDP) return 0;
        begin_connecting(s, copy);
    }
    if (s->state == FAILED) return -(take_error(s, copy) ?: ECONNABORTED);
    if (s->state != CONNECTING) return t->wait.has_begun ? 0 : -EISCONN;
    long result = await_ready(t, POLLOUT);
    return result == KERNEL ? (is_first ? -EINPROGRESS : -EALREADY) : result == -EAGAIN ? -EINPROGRESS : result;
}

/* Binds or connects a Unix socket. Those of the real machine, such as the system log, do not exist on a node. */
static long name_unix_socket(Thread *t, int copy) {
    struct sockaddr_un name = {0};
    Path path = {.given = ""};
    get(t, t->arg[1], &name, MIN((socklen_t) t->arg[2], sizeof name));
    memcpy(path.given, name.sun_path, sizeof name.sun_path);
    if (!path.given[0] && t->call == SYS_connect) return -ECONNREFUSED;
    if (!path.given[0]) unsupported("the abstract Unix socket [%s]", path.given + 1);
    if (resolve(t, AT_FDCWD, &path)) return -ENOENT;
    if (t->call == SYS_bind) require_in_home(t, &path, false);
    const char *relative = socket_path(&path);
    if (!relative) return -ENOENT;
    if (strlen(relative) >= sizeof name.sun_path) return -ENAMETOOLONG;
    strcpy(name.sun_path, relative);
    int flags = fcntl(copy, F_GETFL);
    fcntl(copy, F_SETFL, flags | O_NONBLOCK); /* A full backlog must not block the tracer. */
    long result = syscall(t->call, copy, &name, sizeof name) ? -errno : 0;
    fcntl(copy, F_SETFL, flags);
    if (!result && t->call == SYS_bind) note_created(&path);
    return result;
}

static long use_socket(Thread *t, Socket *s, int copy) {
    if (t->call == SYS_setsockopt || t->call == SYS_getsockopt) return option_call(t, s, copy);
    if (s && s->state == NETLINK) return netlink_call(t, s);
    switch (t->call) {
    case SYS_bind: return s ? bind_to(s, get_endpoint(t, t->arg[1])) : name_unix_socket(t, copy);
    case SYS_connect: return s ? connect_to(t, s, copy) : name_unix_socket(t, copy);
    case SYS_listen: return s ? listen_on(s, t->arg[1]) : KERNEL;
    case SYS_getsockname: return s ? put_endpoint(t, s->local) : KERNEL;
    case SYS_getpeername: return !s ? KERNEL : s->state == CONNECTED || s->state == UDP ? put_endpoint(t, s->peer) : -ENOTCONN;
    default: return s ? accept_client(t, s, copy) : await_ready(t, POLLIN);
    }
}

long socket_call(Thread *t) {
    switch (t->call) {
    case SYS_socket: return create_socket(t);
    case SYS_bind: case SYS_connect: case SYS_listen: case SYS_accept: case SYS_accept4: case SYS_getsockname: case SYS_getpeername:
    case SYS_setsockopt: case SYS_getsockopt:
        break;
    default: return UNHANDLED;
    }
    struct stat file;
    int copy = borrow(t->process, t->arg[0]);
    if (fstat(copy, &file)) return -EBADF;
    long result = S_ISSOCK(file.st_mode) ? use_socket(t, socket_with_inode(file.st_ino), copy) : -ENOTSOCK;
    close(copy);
    return result;
}
