/* Resumes and stops the traced threads, and keeps the lists of threads and processes. */
#include "tracer.h"

/* How long a thread that spins lets the others run. */
#define SPIN_NANOS (50 * MICROSECOND)

Thread *threads;
/* The first one is the server, whose end is the end of all. */
Process *processes;
/* A new thread that has stopped before its parent reported the clone. */
static pid_t early_child;

Thread *add_thread(pid_t tid, Process *creator, bool is_same_process) {
    static int next_id = FIRST_ID;
    Thread *t = APPEND(threads);
    *t = (Thread){.tid = tid, .id = next_id++, .process = creator};
    if (is_same_process) return t;
    t->process = APPEND(processes);
    *t->process = (Process){.parent = creator, .pid = tid, .id = t->id, .group = creator ? creator->group : t->id, .pidfd = -1};
    if (creator) {
        memcpy(t->process->limits, creator->limits, sizeof creator->limits);
        t->process->heap_end = creator->heap_end;
    }
    t->process->pidfd = open_process(tid);
    return t;
}

void await_first_stop(pid_t tid) {
    if (early_child != tid) checked(waitpid(tid, NULL, __WALL), "waitpid");
    early_child = 0;
}

void release_vfork_parent(Thread *t) {
    if (t->vfork_parent) t->vfork_parent->is_parked = false;
    t->vfork_parent = NULL;
}

static void note_end(Thread *t, int status) {
    t->is_dead = true;
    unwatch(t);
    release_vfork_parent(t);
    if (t->tid != t->process->pid) return;
    t->process->is_dead = true;
    signal_count++; /* SIGCHLD */
    t->process->status = status;
    close(t->process->pidfd);
    EACH(other, threads) {
        if (other->is_in_call && (other->call == SYS_wait4 || other->call == SYS_waitid)) other->is_parked = false;
    }
}

/* Waits for an event of any thread. Returns the thread's real ID if it has stopped, and 0 if it has ended. */
static pid_t next_event(int *status) {
    pid_t tid = waitpid(-1, status, __WALL);
    if (tid < 0) abort();
    if (WIFSTOPPED(*status)) return tid;
    Thread **link = &threads;
    while (*link && (*link)->tid != tid) link = &(*link)->next;
    Thread *ended = *link;
    if (ended) {
        *link = ended->next;
        note_end(ended, *status);
    }
    return 0;
}

void kill_process(Process *process) {
    if (!process->is_dead) kill(process->pid, SIGKILL);
    for (int status; !process->is_dead;) next_event(&status);
}

void kill_all(void) {
    watch_running(NULL, false);
    EACH(process, processes) kill_process(process);
    while (waitpid(-1, NULL, WNOHANG) > 0) continue; /* orphans */
}

/* Runs a thread until it stops. Returns the signal, with the ptrace event in the second byte, or 0 if the thread has ended. */
int resume(Thread *t, int request, long signal) {
    watch_running(t, request == PTRACE_CONT);
    ptrace(request, t->tid, 0, signal);
    int status;
    for (pid_t tid; !t->is_dead && (tid = next_event(&status)) != t->tid;) {
        if (tid) early_child = tid;
    }
    watch_running(NULL, false);
    if (!t->is_dead) return status >> 8;
    is_probe_pending = false;
    if (t->call == SYS_exit) wake_futex(t->process, t->clear_tid, true, -1, 1);
    else kill_process(t->process); /* waits for its other threads */
    return 0;
}

/* Lets the kernel begin this call in place of the thread's own, which is possible once. Returns the next stop. */
int begin_call(Thread *t, long call, const long arg[6]) {
    struct user_regs_struct regs = t->regs;
    regs.orig_rax = call;
    regs.rdi = arg[0], regs.rsi = arg[1], regs.rdx = arg[2], regs.r10 = arg[3], regs.r8 = arg[4], regs.r9 = arg[5];
    ptrace(PTRACE_SETREGS, t->tid, 0, &regs);
    return resume(t, PTRACE_SYSCALL, 0);
}

long call_result(Thread *t) {
    return ptrace(PTRACE_PEEKUSER, t->tid, __builtin_offsetof(struct user_regs_struct, rax), 0);
}

long execute(Thread *t, long call, const long arg[6]) {
    begin_call(t, call, arg);
    return call_result(t);
}

/* Makes the thread execute its syscall instruction again. */
void rewind_call(Thread *t) {
    t->regs.rax = t->regs.orig_rax;
    t->regs.orig_rax = -1;
    t->regs.rip -= 2;
    ptrace(PTRACE_SETREGS, t->tid, 0, &t->regs);
}

/* Returns false if the thread has ended, or must let others run before it gets there. */
bool run_to_next_call(Thread *t) {
    restart_watch();
    for (int signal = 0;;) {
        int stop = resume(t, PTRACE_CONT, signal);
        signal = 0;
        if (stop == SIGSTOP) stop = probe(t);
        if (stop == SPINS) suspend(t, SPIN_NANOS);
        if (stop == SPINS || t->is_dead) return false;
        if (stop == PROGRESSES) continue;
        ptrace(PTRACE_GETREGS, t->tid, 0, &t->regs);
        if (stop >> 8 == PTRACE_EVENT_SECCOMP) {
            if (is_probe_pending) rewind_call(t); /* The probe's signal must not interrupt the call. */
            else if (!start_lender(t)) break;
        } else if (stop == SIGSEGV && emulate_instruction(t)) {
            if (is_probe_pending) resume(t, PTRACE_SYSCALL, 0); /* takes the signal before the next instruction */
            is_probe_pending = false;
            restart_watch();
            if (PAGE->now > PAGE->limit) return false;
        } else {
            hide_sender(t);
            signal = stop;
        }
    }
    t->call = t->regs.orig_rax;
    long arg[] = {t->regs.rdi, t->regs.rsi, t->regs.rdx, t->regs.r10, t->regs.r8, t->regs.r9};
    memcpy(t->arg, arg, sizeof arg);
    t->is_in_call = true;
    return true;
}
