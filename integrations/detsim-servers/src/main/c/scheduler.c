/* Chooses the thread that runs, and passes its system calls to their handlers. */
#include "tracer.h"

/* The virtual time that a system call takes. */
#define CALL_NANOS MICROSECOND
/* A shorter wait passes without a round trip to the simulation. */
#define SHORT_WAIT (50 * MICROSECOND)
/* A thread is preempted before one of this many calls. */
#define CALLS_PER_PREEMPTION 32

/* Covers each call's thread, number, time and result. It becomes a part of the trace hash. */
uint64_t call_digest;

static long (*const HANDLERS[])(Thread *) = {futex_call, polling_call, stream_call, time_call, socket_call, metadata_call, file_call,
    descriptor_call, process_call, signal_call, timer_call, machine_call, exec_call, heap_call};

/* Returns PARKED, or the reason why the wait is over: -EINTR or -ETIMEDOUT. Only the first deadline of a call counts. */
long park(Thread *t, int64_t deadline) {
    if (!t->wait.has_begun) t->wait.deadline = deadline;
    t->wait.has_begun = true;
    if (is_interrupted(t)) {
        /* The handler must run under the call's own mask. */
        if (t->wait.signal_mask) EXECUTE(t, SYS_rt_sigsuspend, t->wait.signal_mask, sizeof(uint64_t));
        return -EINTR;
    }
    t->is_parked = t->wait.deadline > PAGE->now;
    return t->is_parked ? PARKED : -ETIMEDOUT;
}

/* Keeps a thread from running for a while, between two calls. */
void suspend(Thread *t, int64_t nanos) {
    t->is_parked = true;
    t->wait.deadline = after(nanos);
}

static long handle(Thread *t) {
    for (size_t i = 0; i < COUNT(HANDLERS); i++) {
        long result = HANDLERS[i](t);
        if (result != UNHANDLED) return result;
    }
    unsupported("the system call [%s]", call_name(t->call));
}

static void finish_call(Thread *t, long result) {
    long facts[] = {t->id, t->call, PAGE->now, result};
    for (size_t i = 0; i < COUNT(facts); i++) call_digest = (call_digest ^ facts[i]) * 0x100000001b3;
    if (result != KERNEL && result != RESUMED) {
        bool may_restart = result <= -ERESTARTSYS && result >= -ERESTARTNOHAND;
        t->regs.orig_rax = may_restart ? t->call : -1;
        t->regs.rax = result;
        ptrace(PTRACE_SETREGS, t->tid, 0, &t->regs);
    }
    unwatch(t);
    t->is_in_call = false;
    t->wait = (struct wait){.deadline = t->wait.deadline};
    PAGE->now += CALL_NANOS;
}

static bool lets_others_run(Thread *t, long result) {
    return t->call == SYS_sched_yield || (result > 0 && (t->call == SYS_futex || t->call == SYS_clone));
}

/* A thread's CPU time is the virtual time that passes while it runs. */
static void charge(Thread *t, int64_t *since) {
    t->cpu_time += PAGE->now - *since;
    t->process->cpu_time += PAGE->now - *since;
    *since = PAGE->now;
}

/* A call that is left to the kernel must follow at once: after another thread has run, it could block. */
static void run_calls(Thread *t, int64_t *since) {
    if (!t->is_in_call && !run_to_next_call(t)) return;
    do {
        charge(t, since);
        unwatch(t);
        long result = handle(t);
        if (result == PARKED || t->is_dead) return;
        finish_call(t, result);
        if (t->is_parked || lets_others_run(t, result)) return;
    } while (run_to_next_call(t) && PAGE->now <= PAGE->limit && next_random() % CALLS_PER_PREEMPTION);
}

static void run(Thread *t) {
    int64_t since = PAGE->now;
    run_calls(t, &since);
    charge(t, &since);
}

static void wake_threads(void) {
    flush_links();
    while (poll_watched(link_events)) drain_links();
    static long seen_signals;
    bool has_new_signals = seen_signals != signal_count || has_io_signals;
    seen_signals = signal_count;
    EACH(t, threads) {
        if (t->is_parked && (t->wait.deadline <= PAGE->now || (has_new_signals && is_signaled(t)))) t->is_parked = false;
    }
}

/* Runs until all threads wait, or the program's clock is too far ahead. Returns the time at which the next step is due. */
int64_t step(void) {
    while (!processes->is_dead) {
        int64_t deadline = fire_timers();
        wake_threads();
        Thread *chosen = NULL;
        int ready = 0;
        EACH(t, threads) {
            if (t->is_parked) deadline = MIN(deadline, t->wait.deadline);
            else if (next_random() % ++ready == 0) chosen = t;
        }
        if (!chosen && deadline > PAGE->now + SHORT_WAIT) return deadline;
        if (PAGE->now > PAGE->limit) return PAGE->now;
        if (chosen) run(chosen);
        else PAGE->now = deadline;
    }
    return NEVER;
}
