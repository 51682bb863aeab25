/* futex(2), without the kernel. Processes share a futex if they have it at the same address, as they do after a fork. */
#include "tracer.h"

#include <linux/futex.h>
#include <time.h>

static Thread *first_waiter(Process *process, long address, bool is_private, long bits) {
    Thread *first = NULL;
    EACH(t, threads) {
        bool is_same = address && t->wait.futex == address && (t->process == process || (!is_private && !t->wait.is_private));
        if (is_same && t->wait.futex_bits & bits && (!first || t->wait.futex_order < first->wait.futex_order)) first = t;
    }
    return first;
}

int wake_futex(Process *process, long address, bool is_private, long bits, int most) {
    int woken = 0;
    for (Thread *t; woken < most && (t = first_waiter(process, address, is_private, bits)); woken++) {
        t->wait.futex = 0;
        t->wait.is_woken = true;
        t->is_parked = false;
    }
    return woken;
}

static long requeue(Thread *t, bool is_private) {
    int woken = wake_futex(t->process, t->arg[0], is_private, -1, t->arg[2]), moved = 0;
    if (t->arg[0] == t->arg[4]) return woken;
    for (Thread *other; moved < (int) t->arg[3] && (other = first_waiter(t->process, t->arg[0], is_private, -1)); moved++) {
        other->wait.futex = t->arg[4];
    }
    return woken + moved;
}

static long await_wake(Thread *t, bool is_private, bool has_bits) {
    static long order;
    int64_t deadline = 0;
    if (t->wait.is_woken) return 0;
    if (!t->wait.has_begun) {
        if (GET(t, t->arg[0], int) != (int) t->arg[2]) return -EAGAIN;
        t->wait = (struct wait){.futex = t->arg[0], .futex_bits = has_bits ? (int) t->arg[5] : -1, .futex_order = order++, .is_private = is_private};
        int64_t time = get_time(t, t->arg[3], 1);
        t->wait.follows_wall_clock = has_bits && t->arg[1] & FUTEX_CLOCK_REALTIME;
        deadline = has_bits ? on_clock(t->wait.follows_wall_clock ? CLOCK_REALTIME : CLOCK_MONOTONIC, time) : after(time);
    }
    long result = park(t, deadline);
    return t->arg[3] ? result : restartable(t, result);
}

long futex_call(Thread *t) {
    if (t->call != SYS_futex) return UNHANDLED;
    int operation = t->arg[1] & FUTEX_CMD_MASK;
    bool is_private = t->arg[1] & FUTEX_PRIVATE_FLAG;
    switch (operation) {
    case FUTEX_WAIT: case FUTEX_WAIT_BITSET: return await_wake(t, is_private, operation == FUTEX_WAIT_BITSET);
    case FUTEX_WAKE: return wake_futex(t->process, t->arg[0], is_private, -1, t->arg[2]);
    case FUTEX_WAKE_BITSET: return wake_futex(t->process, t->arg[0], is_private, (int) t->arg[5], t->arg[2]);
    case FUTEX_REQUEUE: return requeue(t, is_private);
    case FUTEX_CMP_REQUEUE: return GET(t, t->arg[0], int) == (int) t->arg[5] ? requeue(t, is_private) : -EAGAIN;
    default: unsupported("the system call [futex] with the operation [%d]", operation);
    }
}
