/* Signals. The kernel queues and delivers them, but only to stopped threads, so each arrives at a reproducible instruction. */
#include "tracer.h"

#define BIT(signal) (1ULL << ((signal) - 1))

/* Counts the signals that the tracer has sent or caused. */
long signal_count;
/* Whether any I/O can raise SIGIO, without the tracer noticing. */
bool has_io_signals;

static bool has_queued_signal(Thread *t, unsigned flags) {
    siginfo_t info;
    return ptrace(PTRACE_PEEKSIGINFO, t->tid, &(struct __ptrace_peeksiginfo_args){.flags = flags, .nr = 1}, &info) > 0;
}

/* Returns the pending signals. `effective` gets those that would run a handler, or end the process. */
static uint64_t pending_signals(Thread *t, uint64_t *effective) {
    *effective = 0;
    if (t->seen_signals == signal_count && !has_io_signals && !t->wait.awaited_signals) return 0;
    if (!has_queued_signal(t, 0) && !has_queued_signal(t, PTRACE_PEEKSIGINFO_SHARED)) {
        t->seen_signals = signal_count;
        return 0;
    }
    char text[1 << 14];
    sprintf(text, "/proc/%d/status", t->tid);
    int file = checked(open(text, O_RDONLY), "reading /proc");
    text[checked(read(file, text, sizeof text - 1), "reading /proc")] = 0;
    close(file);
    uint64_t own = 0, shared = 0, blocked = 0, ignored = 0, caught = 0;
    const char *lines = strstr(text, "SigPnd:");
    checked(lines ? sscanf(lines, "SigPnd: %lx ShdPnd: %lx SigBlk: %lx SigIgn: %lx SigCgt: %lx", &own, &shared, &blocked, &ignored, &caught) : -1,
            "reading /proc");
    if (t->wait.signal_mask) blocked = GET(t, t->wait.signal_mask, uint64_t);
    ignored |= (BIT(SIGCHLD) | BIT(SIGURG) | BIT(SIGWINCH) | BIT(SIGCONT)) & ~caught;
    *effective = (own | shared) & ~blocked & ~ignored;
    return own | shared;
}

bool is_interrupted(Thread *t) {
    uint64_t effective;
    return !t->wait.ignores_signals && pending_signals(t, &effective) && effective;
}

static bool has_awaited_signal(Thread *t) {
    uint64_t effective;
    return t->wait.awaited_signals && pending_signals(t, &effective) & t->wait.awaited_signals;
}

/* Returns whether a signal ends the wait of a parked thread. */
bool is_signaled(Thread *t) {
    return has_awaited_signal(t) || is_interrupted(t);
}

/* Lets the kernel restart an interrupted call if the handler has SA_RESTART. It decides that at the end of a real call. */
long restartable(Thread *t, long result) {
    if (result != -EINTR) return result;
    EXECUTE(t, SYS_getpid, 0);
    return -ERESTARTSYS;
}

/* The real sender is the tracer. glibc accepts its internal signals only from the same process. */
static void to_virtual_sender(Thread *t, siginfo_t *info) {
    bool is_of_child = info->si_signo == SIGCHLD && info->si_code > 0;
    if (!is_of_child && info->si_code != SI_USER && info->si_code != SI_TKILL) return;
    int id = t->process->id;
    EACH(child, processes) {
        if (is_of_child && child->pid == info->si_pid) id = child->id;
    }
    info->si_pid = id;
    info->si_uid = USER_ID;
    info->si_utime = info->si_stime = 0;
}

/* Removes the real IDs and times from the signal that a thread is about to get. */
void hide_sender(Thread *t) {
    siginfo_t info;
    if (ptrace(PTRACE_GETSIGINFO, t->tid, 0, &info)) return;
    to_virtual_sender(t, &info);
    ptrace(PTRACE_SETSIGINFO, t->tid, 0, &info);
}

/* A real thread ID of 0 stands for the whole process. */
static long send_signal(Process *process, pid_t tid, int signal) {
    if (signal >= SIGSTOP && signal <= SIGTTOU) unsupported("the signal [%s]", strsignal(signal));
    if (signal == SIGKILL) kill_process(process);
    signal_count++;
    if (process->is_dead) return 0;
    return (tid ? syscall(SYS_tgkill, process->pid, tid, signal) : kill(process->pid, signal)) ? -errno : 0;
}

static long signal_processes(Thread *t, int which, int signal) {
    long result = -ESRCH;
    EACH(process, processes) {
        bool is_meant = which == -1 ? process != t->process : which == process->id || (which ? -which : t->process->group) == process->group;
        if (is_meant && !process->is_reaped) result = send_signal(process, 0, signal);
    }
    return result;
}

static long signal_thread(int id, int signal) {
    Thread *target = thread_with_id(id);
    return target ? send_signal(target->process, target->tid, signal) : -ESRCH;
}

static long await_signal(Thread *t) {
    t->wait.awaited_signals = GET(t, t->arg[0], uint64_t);
    if (!has_awaited_signal(t)) return on_timeout(park(t, after(get_time(t, t->arg[2], 1))), -EAGAIN);
    long result = execute(t, t->call, t->arg);
    siginfo_t info = GET(t, t->arg[1], siginfo_t);
    to_virtual_sender(t, &info);
    put(t, t->arg[1], &info, sizeof info);
    return result;
}

long signal_call(Thread *t) {
    switch (t->call) {
    case SYS_kill: return signal_processes(t, t->arg[0], t->arg[1]);
    case SYS_tkill: return signal_thread(t->arg[0], t->arg[1]);
    case SYS_tgkill: return signal_thread(t->arg[1], t->arg[2]);
    case SYS_rt_sigtimedwait: return await_signal(t);
    case SYS_pause: return park(t, NEVER);
    case SYS_rt_sigsuspend:
        t->wait.signal_mask = t->arg[0];
        return park(t, NEVER);
    default: return UNHANDLED;
    }
}
