/*
 * Finds a thread that waits for another one without a system call. A real timer interrupts a busy thread, which is then single-stepped.
 * If a loop leaves its registers and the top of its stack unchanged, the thread is stopped at the loop's lowest address. That state
 * is the same whenever the timer has fired, so the switch replays.
 */
#include "tracer.h"

#define TICK_MICROS 2000
/* Real time, so it allows for a busy machine. */
#define MAX_BUSY_SECONDS 60
#define STEPS_PER_TICK 16
#define MAX_STEPS 4096
/* A counter in memory can leave even the flags unchanged for two iterations. */
#define MIN_REPEATS 4
/* The timer is turned off after this many ticks without a running thread. */
#define MAX_IDLE_TICKS 4
/* The bytes below the stack pointer that a function may use. */
#define RED_ZONE 128

volatile bool is_probe_pending;
static Thread *volatile running;
static volatile bool is_probe_allowed, is_ticking;
static volatile int ticks, idle_ticks;

struct state {
    struct user_regs_struct regs;
    struct user_fpregs_struct vectors;
    char stack[RED_ZONE + 2048];
};

static bool has_jvm_gone(void) {
    return poll(&(struct pollfd){.fd = STDIN_FILENO}, 1, 0) > 0;
}

/* While a thread runs, the tracer is only in ptrace or waitpid, so the handler can use stdio. */
static void on_tick(int) {
    int error = errno;
    Thread *t = running;
    if (!t) {
        is_ticking = ++idle_ticks < MAX_IDLE_TICKS;
        if (!is_ticking) ualarm(0, 0);
    } else if (++ticks > 1) {
        if (has_jvm_gone()) _exit(1); /* The kernel kills all traced processes. */
        if (ticks > MAX_BUSY_SECONDS * (1000000 / TICK_MICROS)) {
            unsupported("a thread that is busy for %d s of real time after the system call [%s]", MAX_BUSY_SECONDS, call_name(t->call));
        }
        bool is_power_of_two = !(ticks & (ticks - 1));
        if (is_probe_allowed && !is_probe_pending && is_power_of_two) {
            is_probe_pending = !syscall(SYS_tgkill, t->process->pid, t->tid, SIGSTOP);
        }
    }
    errno = error;
}

void watch_running(Thread *t, bool may_probe) {
    is_probe_allowed = may_probe;
    running = t;
    idle_ticks = 0;
    if (!t || is_ticking) return;
    is_ticking = true;
    signal(SIGALRM, on_tick);
    ualarm(TICK_MICROS, TICK_MICROS);
}

void restart_watch(void) {
    ticks = 0;
}

/* A loop that reads the clock or calls the kernel is left alone. pushf would show the trap flag to the program. */
static bool can_step(Thread *t, const struct user_regs_struct *regs) {
    enum { SYSCALL = 0x050f, PUSHF = 0x9c };
    uint16_t code = GET(t, regs->rip, uint16_t);
    return (long) regs->orig_rax < 0 && code != SYSCALL && (code & 0xff) != PUSHF && regs->rip - PAGE_ADDRESS >= sizeof *PAGE;
}

static int find_loop(Thread *t) {
    static struct state confirmed;
    struct state lowest = {.regs.rip = -1}, now = {0};
    int budget = MIN(STEPS_PER_TICK * ticks, MAX_STEPS), repeats = 0;
    for (int steps = 0; steps < budget * (1 + repeats); steps++) {
        ptrace(PTRACE_GETREGS, t->tid, 0, &now.regs);
        if (!can_step(t, &now.regs)) break;
        if (now.regs.rip <= lowest.regs.rip) {
            ptrace(PTRACE_GETFPREGS, t->tid, 0, &now.vectors);
            get(t, now.regs.rsp - RED_ZONE, now.stack, sizeof now.stack);
            repeats = memcmp(&lowest, &now, sizeof now) ? 0 : repeats + 1;
            if (repeats == MIN_REPEATS) confirmed = now;
            if (!memcmp(&confirmed, &now, sizeof now)) return SPINS;
            lowest = now;
        }
        int stop = resume(t, PTRACE_SINGLESTEP, 0);
        if (stop != SIGTRAP) return stop;
    }
    return PROGRESSES;
}

/* Examines a thread that the timer has stopped. Returns SPINS, PROGRESSES, or another stop that has come up meanwhile. */
int probe(Thread *t) {
    const uint64_t trap = 1 << (SIGTRAP - 1);
    uint64_t before, mask;
    is_probe_pending = false;
    ptrace(PTRACE_GETREGS, t->tid, 0, &t->regs);
    if (!can_step(t, &t->regs)) return PROGRESSES;
    ptrace(PTRACE_GETSIGMASK, t->tid, sizeof before, &before);
    int result = find_loop(t);
    if (before & trap && !ptrace(PTRACE_GETSIGMASK, t->tid, sizeof mask, &mask) && !(mask & trap)) { /* A step unblocks it. */
        ptrace(PTRACE_SETSIGMASK, t->tid, sizeof mask, &(uint64_t){mask | trap});
    }
    return result;
}
