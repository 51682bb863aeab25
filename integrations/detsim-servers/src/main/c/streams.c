/* Reads and writes that can wait: those of sockets, pipes and event descriptors. Reads of the random devices get seeded bytes. */
#include "sockets.h"

#include <sys/ioctl.h>
#include <sys/sysmacros.h>

/* The descriptor of a call, with the tracer's copy of it. */
typedef struct {
    int copy, flags;
    short events;
    struct stat file;
} Stream;

static long await_copy(Thread *t, int copy, short events) {
    struct timeval limit = {0};
    getsockopt(copy, SOL_SOCKET, events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO, &limit, &(socklen_t){sizeof limit});
    int64_t timeout = limit.tv_sec * SECOND + limit.tv_usec * MICROSECOND;
    long result = on_timeout(await_descriptor(t, t->arg[0], events, timeout ?: NEVER), -EAGAIN);
    return timeout || t->wait.progress ? result : restartable(t, result);
}

/* Waits for the call's first argument, unless that descriptor does not block. Returns KERNEL if the call can continue. */
long await_ready(Thread *t, short events) {
    int copy = borrow(t->process, t->arg[0]);
    long result = fcntl(copy, F_GETFL) & O_NONBLOCK ? KERNEL : await_copy(t, copy, events);
    close(copy);
    return result;
}

/* Returns the number of the call's buffers. */
static size_t get_buffers(Thread *t, struct iovec buffers[IOV_MAX]) {
    struct msghdr message = {.msg_iov = (void *) t->arg[1], .msg_iovlen = (unsigned) t->arg[2]};
    if (t->call == SYS_sendmsg || t->call == SYS_recvmsg) {
        message = GET(t, t->arg[1], struct msghdr);
    } else if (t->call != SYS_readv && t->call != SYS_preadv && t->call != SYS_writev) {
        buffers[0] = (struct iovec){(void *) t->arg[1], t->arg[2]};
        return 1;
    }
    size_t count = MIN(message.msg_iovlen, IOV_MAX);
    get(t, (long) message.msg_iov, buffers, count * sizeof *buffers);
    return count;
}

/* Returns the part of a buffer that follows the call's progress. It is empty at the end. */
static struct iovec next_part(Thread *t, size_t *total) {
    struct iovec buffers[IOV_MAX], next = {0};
    size_t count = get_buffers(t, buffers), done = t->wait.progress;
    *total = 0;
    for (size_t i = 0; i < count; *total += buffers[i++].iov_len) {
        size_t offset = done - *total;
        if (done >= *total && offset < buffers[i].iov_len) next = (struct iovec){(char *) buffers[i].iov_base + offset, buffers[i].iov_len - offset};
    }
    return next;
}

static bool is_random(const struct stat *file) {
    return S_ISCHR(file->st_mode) && (file->st_rdev == makedev(1, 8) || file->st_rdev == makedev(1, 9));
}

static long read_random(Thread *t, const Stream *stream) {
    int flags = fcntl(stream->copy, F_GETFL);
    if (flags & O_PATH || (flags & O_ACCMODE) == O_WRONLY) return -EBADF;
    size_t total;
    for (struct iovec part; (part = next_part(t, &total)).iov_len; t->wait.progress += part.iov_len) {
        if (put_random(t, (long) part.iov_base, part.iov_len) < 0) return -EFAULT;
    }
    return total;
}

/* The kernel could block in the middle of a long transfer, so the tracer moves the bytes itself, in parts that always fit. */
static long transfer_in_parts(Thread *t, const Stream *stream) {
    char bytes[PIPE_BUF];
    size_t total;
    for (struct iovec part; (part = next_part(t, &total)).iov_len;) {
        unwatch(t);
        long result = await_copy(t, stream->copy, stream->events), length = MIN(part.iov_len, sizeof bytes);
        if (result != KERNEL) return result != PARKED && t->wait.progress ? t->wait.progress : result;
        if (stream->events == POLLOUT && !get(t, (long) part.iov_base, bytes, length)) return -EFAULT;
        length = stream->events == POLLOUT ? write(stream->copy, bytes, length) : read(stream->copy, bytes, length);
        if (length <= 0) return t->wait.progress ?: KERNEL; /* The kernel reports the error, with its signal. */
        if (stream->events == POLLIN) put(t, (long) part.iov_base, bytes, length);
        t->wait.progress += length;
    }
    return total;
}

static bool needs_parts(Thread *t, const Stream *stream) {
    size_t total;
    next_part(t, &total);
    if (stream->events == POLLOUT ? total <= PIPE_BUF : !(stream->flags & MSG_WAITALL)) return false;
    bool has_control = (t->call == SYS_sendmsg || t->call == SYS_recvmsg) && GET(t, t->arg[1], struct msghdr).msg_controllen;
    int type = SOCK_STREAM;
    getsockopt(stream->copy, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type});
    return type == SOCK_STREAM && !has_control && !(stream->flags & MSG_PEEK);
}

/* Returns the result that the state of a socket determines, or UNHANDLED. */
static long check_socket(Thread *t, const Stream *stream) {
    Socket *s = socket_with_inode(stream->file.st_ino);
    long target = t->call == SYS_sendto ? t->arg[4] : t->call == SYS_sendmsg ? (long) GET(t, t->arg[1], struct msghdr).msg_name : 0;
    if (!s && target) unsupported("a datagram to a named Unix socket");
    if (!s) return UNHANDLED;
    if (s->state == NETLINK) return netlink_call(t, s);
    if (s->state == UDP) unsupported("UDP traffic with [%s]", endpoint_text(target ? get_endpoint(t, target) : s->peer));
    if (s->state == FRESH || s->state == LISTENING) return -ENOTCONN;
    if (s->state == CONNECTING) return -EAGAIN;
    int unread = 0;
    if (s->error && stream->events == POLLIN) ioctl(stream->copy, FIONREAD, &unread);
    if (!s->error || unread) return UNHANDLED;
    if (s->error == EPIPE && stream->events == POLLIN) return t->wait.progress; /* The peer had ended its data before the reset. */
    if (t->wait.progress) return t->wait.progress;
    int error = take_error(s, stream->copy);
    return error == EPIPE ? UNHANDLED : -error; /* The kernel adds the signal. */
}

static long use_stream(Thread *t, const Stream *stream) {
    mode_t mode = stream->file.st_mode;
    bool has_offset = t->call == SYS_pread64 || t->call == SYS_preadv;
    if (has_offset && !S_ISCHR(mode)) return KERNEL;
    if (is_random(&stream->file) && stream->events == POLLIN) return read_random(t, stream);
    long result = S_ISSOCK(mode) ? check_socket(t, stream) : UNHANDLED;
    if (result != UNHANDLED) return result;
    bool blocks = !S_ISREG(mode) && !S_ISCHR(mode) && !(stream->flags & MSG_DONTWAIT) && !(fcntl(stream->copy, F_GETFL) & O_NONBLOCK);
    if (t->call == SYS_sendfile) {
        struct stat source;
        if (!stat_open_file(t->process, t->arg[1], &source) && is_random(&source)) unsupported("the system call [sendfile] from a random device");
        if (blocks && (result = await_copy(t, stream->copy, POLLOUT)) != KERNEL) return result;
        return EXECUTE(t, SYS_sendfile, t->arg[0], t->arg[1], t->arg[2], blocks ? MIN(t->arg[3], PIPE_BUF) : t->arg[3]);
    }
    if (S_ISCHR(mode)) return execute(t, t->call, t->arg); /* A probe's signal would cut a read of /dev/zero short. */
    return !blocks ? KERNEL : needs_parts(t, stream) ? transfer_in_parts(t, stream) : await_copy(t, stream->copy, stream->events);
}

static long transfer(Thread *t, short events, int flags) {
    Stream stream = {.copy = borrow(t->process, t->arg[0]), .flags = flags, .events = events};
    if (fstat(stream.copy, &stream.file)) return -EBADF;
    long result = use_stream(t, &stream);
    close(stream.copy);
    return result;
}

long stream_call(Thread *t) {
    switch (t->call) {
    case SYS_read: case SYS_readv:
        fire_timerfds();
        return transfer(t, POLLIN, 0);
    case SYS_pread64: case SYS_preadv: return t->arg[3] < 0 ? -EINVAL : transfer(t, POLLIN, 0);
    case SYS_write: case SYS_writev: case SYS_sendfile: return transfer(t, POLLOUT, 0);
    case SYS_recvfrom: return transfer(t, POLLIN, t->arg[3]);
    case SYS_sendto: return transfer(t, POLLOUT, t->arg[3]);
    case SYS_recvmsg: return transfer(t, POLLIN, t->arg[2]);
    case SYS_sendmsg: return transfer(t, POLLOUT, t->arg[2]);
    default: return UNHANDLED;
    }
}
