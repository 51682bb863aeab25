/*
 * The tracer's ends of the program's sockets. They move bytes to and from the JVM, and give a socket the readiness that TCP would: a
 * listener has an unread byte while a client waits, and a connecting socket has a full send buffer.
 */
#include "sockets.h"

#include <search.h>
#include <sys/epoll.h>

/* The kernel doubles this size, and calls a Unix socket writable while at most a quarter of the result is in use. */
#define BUFFER_BYTES (1 << 16)

Socket *open_sockets;
int link_events;
static const struct sockaddr_un RENDEZVOUS = {AF_UNIX, "links"};
static int rendezvous;
/* Also has the sockets whose connection is gone, because the program may still use those. */
static void *by_inode;
static char buffer[MAX_FRAME_BYTES];

void open_links(void) {
    link_events = checked(epoll_create1(EPOLL_CLOEXEC), "epoll_create1");
    rendezvous = checked(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0), "socket");
    unlink(RENDEZVOUS.sun_path);
    checked(bind(rendezvous, (const struct sockaddr *) &RENDEZVOUS, sizeof RENDEZVOUS), "bind");
    checked(listen(rendezvous, 1), "listen");
}

Socket *new_socket(void) {
    static int last_id;
    Socket *s = APPEND(open_sockets);
    *s = (Socket){.id = ++last_id, .end = -1};
    return s;
}

static int compare_inodes(const void *one, const void *other) {
    return memcmp(&((const Socket *) one)->inode, &((const Socket *) other)->inode, sizeof(ino_t));
}

Socket *socket_with_inode(ino_t inode) {
    Socket **found = tfind(&(Socket){.inode = inode}, &by_inode, compare_inodes);
    return found ? *found : NULL;
}

static Socket *socket_with_id(int id) {
    EACH(s, open_sockets) {
        if (s->id == id) return s;
    }
    return NULL;
}

/* A hang-up is reported in any case. */
static void update_events(Socket *s, int operation) {
    bool reads = s->state == CONNECTED && !s->has_ended_output && !s->is_throttled;
    if (s->end >= 0) checked(epoll_ctl(link_events, operation, s->end, &(struct epoll_event){reads ? EPOLLIN : 0, {s}}), "epoll_ctl");
}

/* Connects a new Unix socket of the program to the tracer. */
void attach(Socket *s, Process *process, int fd) {
    struct stat file;
    int copy = borrow(process, fd), size = BUFFER_BYTES;
    checked(fstat(copy, &file), "fstat");
    checked(connect(copy, (const struct sockaddr *) &RENDEZVOUS, sizeof RENDEZVOUS), "connect");
    s->end = checked(accept4(rendezvous, NULL, NULL, SOCK_NONBLOCK), "accept");
    s->inode = file.st_ino;
    s->process = process;
    s->fd = fd;
    setsockopt(copy, SOL_SOCKET, SO_SNDBUF, &size, sizeof size);
    setsockopt(s->end, SOL_SOCKET, SO_SNDBUF, &size, sizeof size);
    close(copy);
    *(Socket **) tsearch(s, &by_inode, compare_inodes) = s;
    update_events(s, EPOLL_CTL_ADD);
}

void begin_connecting(Socket *s, int copy) {
    s->state = CONNECTING;
    checked(send(copy, buffer, BUFFER_BYTES / 2 + 1, MSG_DONTWAIT), "send");
    send_frame((struct frame){CONNECT, s->id, .a = s->peer}, NULL);
    send_options(s);
}

int take_error(Socket *s, int copy) {
    int error = s->error, pending;
    if (error) getsockopt(copy, SOL_SOCKET, SO_ERROR, &pending, &(socklen_t){sizeof pending}); /* ends POLLERR */
    s->error = 0;
    return error;
}

static void discard_output(Socket *s) {
    while (read(s->end, buffer, sizeof buffer) > 0) continue;
}

/* A Unix socket gets POLLERR if its peer closes with unread bytes. */
static void leave_unread_byte(Socket *s) {
    struct stat file;
    int copy = s->process->is_dead ? -1 : borrow(s->process, s->fd);
    if (!fstat(copy, &file) && file.st_ino == s->inode) send(copy, "", 1, MSG_DONTWAIT);
    close(copy);
}

static void detach(Socket *s) {
    Socket **link = &open_sockets;
    while (*link != s) link = &(*link)->next;
    *link = s->next; /* A loop over the list can still continue from `s`. */
    discard_output(s);
    if (s->error && s->end >= 0) leave_unread_byte(s);
    close(s->end);
    free(s->input);
    s->end = -1;
    s->input = NULL;
    s->input_length = 0;
}

static void report_closed(Socket *s, bool resets) {
    send_frame((struct frame){CLOSE, s->id, .a = resets ? ECONNRESET : 0}, NULL);
    detach(s);
    EACH(client, open_sockets) {
        if (client->listener == s->id) report_closed(client, true);
    }
}

void append_input(Socket *s, const void *bytes, size_t length) {
    s->input = resize(s->input, s->input_length + length);
    memcpy(s->input + s->input_length, bytes, length);
    s->input_length += length;
}

static void add_client(const struct frame *frame) {
    Socket *listener = socket_with_id(frame->c), *s = APPEND(open_sockets);
    *s = (Socket){.state = CONNECTED, .id = frame->id, .end = -1, .listener = frame->c, .peer = frame->a, .local = frame->b};
    if (!listener) report_closed(s, true);
    EACH(t, threads) {
        if (t->is_in_call && (t->call == SYS_accept || t->call == SYS_accept4)) t->is_parked = false;
    }
}

void receive_link_frame(const struct frame *frame, const char *bytes) {
    if (frame->kind == ACCEPT) add_client(frame);
    Socket *s = socket_with_id(frame->id);
    if (!s) return;
    switch (frame->kind) {
    case DATA: append_input(s, bytes, frame->length); break;
    case WAITING: append_input(s, "", 1); break;
    case END_OF_DATA: s->ends_input = true; break;
    case CLOSE:
        s->error = frame->a;
        s->state = FAILED;
        break;
    case THROTTLE:
        s->is_throttled = frame->a;
        update_events(s, EPOLL_CTL_MOD);
        break;
    case CONNECT:
        s->state = CONNECTED;
        s->local = frame->b;
        discard_output(s);
        update_events(s, EPOLL_CTL_MOD);
        break;
    }
}

/* Passes on to the program what has arrived. */
void flush_links(void) {
    EACH(s, open_sockets) {
        if (s->state == NETLINK) continue;
        ssize_t sent = s->input_length && s->end >= 0 ? write(s->end, s->input, s->input_length) : 0;
        if (sent > 0) memmove(s->input, s->input + sent, s->input_length -= sent);
        if (s->throttles != (s->input_length >= BUFFER_BYTES)) {
            s->throttles = !s->throttles;
            send_frame((struct frame){THROTTLE, s->id, .a = s->throttles}, NULL);
        }
        if (s->end >= 0 && s->state == FAILED) detach(s);
        if (s->end >= 0 && s->ends_input && !s->input_length) {
            shutdown(s->end, SHUT_WR);
            s->ends_input = false;
        }
    }
}

/* Passes on to the JVM what the program has written or closed. As in TCP, closing a socket with unread input resets the connection. */
void drain_links(void) {
    for (struct epoll_event event; epoll_wait(link_events, &event, 1, 0) > 0;) {
        Socket *s = event.data.ptr;
        ssize_t length = s->state == CONNECTED ? read(s->end, buffer, sizeof buffer) : 0;
        if (length > 0) {
            PAGE->now += length; /* 1 GB/s, which bounds what one step can send before the JVM throttles it */
            send_frame((struct frame){DATA, s->id, .length = length}, buffer);
        } else if (event.events & EPOLLHUP) {
            report_closed(s, length < 0 || s->resets_on_close);
        } else {
            send_frame((struct frame){END_OF_DATA, .id = s->id}, NULL);
            s->has_ended_output = true;
            update_events(s, EPOLL_CTL_MOD);
        }
    }
}
