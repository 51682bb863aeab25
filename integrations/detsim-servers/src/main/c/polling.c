/* Waiting for file descriptors. The tracer polls copies of them, and passes a call to the kernel once it would return at once. */
#include "tracer.h"

/* Returns false if the descriptor is not open. */
static bool watch(Thread *t, int fd, short events) {
    int copy = borrow(t->process, fd);
    if (copy < 0) return false;
    t->watched = resize(t->watched, (t->watched_count + 1) * sizeof *t->watched);
    t->watched[t->watched_count++] = (struct pollfd){.fd = copy, .events = events};
    return true;
}

void unwatch(Thread *t) {
    while (t->watched_count) close(t->watched[--t->watched_count].fd);
}

static int count_ready(struct pollfd *all, size_t count) {
    return checked(TEMP_FAILURE_RETRY(poll(all, count, 0)), "poll");
}

static long await_watched(Thread *t, int64_t timeout) {
    return count_ready(t->watched, t->watched_count) ? KERNEL : park(t, after(timeout));
}

/* Returns KERNEL if the descriptor is ready, and else what park returns. */
long await_descriptor(Thread *t, int fd, short events, int64_t timeout) {
    return watch(t, fd, events) ? await_watched(t, timeout) : -EBADF;
}

/* Wakes the threads whose descriptors are ready. Returns whether the tracer's descriptor `other` is readable. */
bool poll_watched(int other) {
    size_t count = 1;
    EACH(t, threads) count += t->watched_count;
    struct pollfd all[count], *next = all + 1;
    all[0] = (struct pollfd){.fd = other, .events = POLLIN};
    EACH(t, threads) {
        for (int i = 0; i < t->watched_count; i++) *next++ = t->watched[i];
    }
    if (!count_ready(all, count)) return false;
    next = all + 1;
    EACH(t, threads) {
        for (int i = 0; i < t->watched_count; i++) t->is_parked &= !next++->revents;
    }
    return all[0].revents;
}

/* Completes a call that has a timeout in memory. The kernel would subtract real time from it, so it gets a timeout of zero. */
static long complete(Thread *t, long result, int index, int64_t unit) {
    if (result == PARKED) return result;
    long address = t->arg[index];
    int64_t left = t->wait.has_begun ? t->wait.deadline - PAGE->now : get_time(t, address, unit);
    if (result == KERNEL || result == -ETIMEDOUT) {
        t->arg[index] = (long) memset(PAGE->paths[0], 0, sizeof(struct timespec));
        result = execute(t, t->call, t->arg);
    }
    put_time(t, address, left, unit);
    return result;
}

static long await_poll(Thread *t, int64_t timeout) {
    for (unsigned i = 0; i < (unsigned) t->arg[1]; i++) {
        struct pollfd wanted;
        long address = t->arg[0] + i * sizeof wanted;
        if (!get(t, address, &wanted, sizeof wanted) || (wanted.fd >= 0 && !watch(t, wanted.fd, wanted.events))) return KERNEL;
        if (wanted.revents) PUT(t, address, (struct pollfd){.fd = wanted.fd, .events = wanted.events});
    }
    return await_watched(t, timeout);
}

/* No simulated descriptor has an exceptional condition, so the third set needs no watch. */
static long await_select(Thread *t, int64_t unit) {
    for (int set = 1; set <= 2; set++) {
        uint64_t bits = 0;
        for (int fd = 0; t->arg[set] && fd < (int) t->arg[0]; fd++) {
            if (fd % 64 == 0) bits = GET(t, t->arg[set] + fd / 8, uint64_t);
            if (bits >> fd % 64 & 1 && !watch(t, fd, set == 1 ? POLLIN : POLLOUT)) return -EBADF;
        }
    }
    return complete(t, await_watched(t, get_time(t, t->arg[4], unit)), 4, unit);
}

static long await_epoll(Thread *t) {
    int millis = t->arg[3];
    return on_timeout(await_descriptor(t, t->arg[0], POLLIN, millis < 0 ? NEVER : millis * MILLISECOND), 0);
}

long polling_call(Thread *t) {
    switch (t->call) {
    case SYS_epoll_wait: return await_epoll(t);
    case SYS_poll: return on_timeout(await_poll(t, (int) t->arg[2] < 0 ? NEVER : (int) t->arg[2] * MILLISECOND), 0);
    case SYS_select: return await_select(t, MICROSECOND);
    case SYS_epoll_pwait:
        t->wait.signal_mask = t->arg[4];
        return await_epoll(t);
    case SYS_ppoll:
        t->wait.signal_mask = t->arg[3];
        return complete(t, await_poll(t, get_time(t, t->arg[2], 1)), 2, 1);
    case SYS_pselect6:
        t->wait.signal_mask = GET(t, t->arg[5], long);
        return await_select(t, 1);
    default: return UNHANDLED;
    }
}
