/* Hands control back to the simulation wherever a backend would wait, and keeps the server's helper processes from acting on their own. */
#include "lockstep.h"

#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <time.h>

enum helper { WAL_WRITER = 1, BACKGROUND_WRITER = 2, CHECKPOINTER = 4, ALL_HELPERS = 7 };
enum { WAIT_CLASS_MASK = 0x7F000000, WAIT_CLASS_LOCK = 0x03000000 };

/* The helpers that have finished their start-up. Shared by all processes of the server. */
static atomic_int *idle_helpers;

void share_helper_state(void) {
    idle_helpers = mmap(NULL, sizeof *idle_helpers, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (idle_helpers == MAP_FAILED) perror("detsim: mmap"), _exit(1);
}

/* A helper does one round of work when it starts, which must not overlap with the first statement. */
void await_helpers(void) {
    for (pid_t postmaster = getppid(); *idle_helpers != ALL_HELPERS; usleep(200)) {
        if (getppid() != postmaster) _exit(2);
    }
}

static enum helper which_helper(void) {
    const char *(*describe)(int) = postgres_symbol("GetBackendTypeDesc");
    const char *type = describe(*(int *)postgres_symbol("MyBackendType"));
    return !strcmp(type, "walwriter")           ? WAL_WRITER
           : !strcmp(type, "background writer") ? BACKGROUND_WRITER
           : !strcmp(type, "checkpointer")      ? CHECKPOINTER
                                                : 0;
}

/* The two writers would work at moments of real time, so they only wait for the shutdown. The checkpointer works on request. */
static int wait_outside_backend(int set, struct epoll_event *events, int most, int millis) {
    enum helper helper = which_helper();
    *idle_helpers |= helper;
    if (helper == WAL_WRITER || helper == BACKGROUND_WRITER) {
        volatile sig_atomic_t *shuts_down = postgres_symbol("ShutdownRequestPending");
        for (pid_t postmaster = getppid(); !*shuts_down && getppid() == postmaster;) sleep(1);
    }
    return REAL(epoll_wait)(set, events, most, millis);
}

/* Returns the name of the backend's wait event, as pg_stat_activity shows it. */
static const char *wait_event(int *is_lock) {
    static const char *(*name_of)(uint32_t);
    static uint32_t **current;
    if (!name_of) name_of = postgres_symbol("pgstat_get_wait_event"), current = postgres_symbol("my_wait_event_info");
    *is_lock = (**current & WAIT_CLASS_MASK) == WAIT_CLASS_LOCK;
    const char *name = name_of(**current);
    return name ? name : "";
}

static int64_t earlier(int64_t one, int64_t other) {
    return one == NEVER || (other != NEVER && other < one) ? other : one;
}

static int rings_alarm(void) {
    if (alarm_at == NEVER || now.mono < alarm_at) return 0;
    alarm_at = NEVER;
    raise(SIGALRM);
    return 1;
}

static int count_check(void);

REPLACES int epoll_wait(int set, struct epoll_event *events, int most, int millis) {
    if (!backend_id) return wait_outside_backend(set, events, most, millis);
    if (!millis && count_check()) return 0;
    int is_lock;
    const char *event = wait_event(&is_lock);
    /* The checkpointer is not part of the lockstep, so the whole world waits for it. */
    if (!strncmp(event, "Checkpoint", strlen("Checkpoint")) || !strcmp(event, "RegisterSyncRequest")) {
        return REAL(epoll_wait)(set, events, most, millis);
    }
    if (!strcmp(event, "ProcSignalBarrier")) {
        fail("a statement that waits for all server processes, such as DROP DATABASE, is not supported. Drop a schema instead");
    }
    for (int64_t until = millis < 0 ? NEVER : now.mono + millis * 1000LL;;) {
        exchange();
        if (rings_alarm()) return errno = EINTR, -1;
        int ready = REAL(epoll_wait)(set, events, most, 0);
        if (ready || (until != NEVER && now.mono >= until)) return ready;
        park(earlier(until, alarm_at), is_lock ? event : "");
    }
}

/* Postgres sleeps where it polls for another backend, which can only run meanwhile if this one is parked. */
static void sleep_for(int64_t micros) {
    for (int64_t until = now.mono + micros; now.mono < until && !rings_alarm();) {
        exchange();
        park(earlier(until, alarm_at), "");
    }
}

REPLACES int nanosleep(const struct timespec *time, struct timespec *left) {
    if (!backend_id) return REAL(nanosleep)(time, left);
    sleep_for(time->tv_sec * 1000000LL + time->tv_nsec / 1000);
    return 0;
}

/* Version 15 sleeps by selecting nothing. */
REPLACES int select(int count, fd_set *reads, fd_set *writes, fd_set *errors, struct timeval *time) {
    if (!backend_id || count || !time) return REAL(select)(count, reads, writes, errors, time);
    sleep_for(time->tv_sec * 1000000LL + time->tv_usec);
    return 0;
}

/* The rest of this file interrupts statements. It needs only exported symbols of postgres, and no layouts of its structures. */
enum { XACT_EVENT_PRE_COMMIT = 5, XACT_EVENT_PRE_PREPARE = 7 };

static void (*start_executor)(void *query, int flags);
static void (*run_executor)(void *query, int direction, uint64_t count, _Bool once); /* version 18 ignores the last argument */
static volatile sig_atomic_t *interrupt_pending, *check_pending;
static int *check_interval;
static int checks_left;

/* The statement has taken its snapshot but has read nothing. */
static void on_start(void *query, int flags) {
    if (now.preemption == AFTER_SNAPSHOT) sleep_for(now.pause);
    start_executor(query, flags);
}

/*
 * Postgres checks for interrupts about once per row, and never while it holds a lightweight lock, so other backends can run there. With
 * these variables set, the next check polls the client's connection, and thus calls epoll_wait.
 */
static void request_check(void) {
    if (!*check_interval) *check_interval = ENDLESS_MILLIS;
    *check_pending = *interrupt_pending = 1;
}

static void end_checks(void) {
    checks_left = 0;
    if (*check_interval == ENDLESS_MILLIS) *check_interval = 0;
}

/* Returns whether only this library has asked for the poll. A check can poll twice, and the second poll finds the next request pending. */
static int count_check(void) {
    if (checks_left && !*check_pending) {
        if (--checks_left) request_check();
        else sleep_for(now.pause);
    }
    return *check_interval == ENDLESS_MILLIS;
}

/* The statement has done its work and holds its locks. Statements inside a function have the start time of the outer one. */
static void delay_statement(void) {
    static int64_t delayed;
    int64_t started = ((int64_t(*)(void))postgres_symbol("GetCurrentStatementStartTimestamp"))();
    if (started == delayed) return;
    delayed = started;
    int64_t micros = ask_for_delay();
    for (int64_t until = now.mono + micros;;) {
        rings_alarm();
        if (*interrupt_pending) ((void (*)(void))postgres_symbol("ProcessInterrupts"))(); /* a timeout or cancel does not return */
        if (now.mono >= until) return;
        exchange();
        park(earlier(until, alarm_at), "");
    }
}

static void on_run(void *query, int direction, uint64_t count, _Bool once) {
    int counts = now.preemption == INSIDE && !checks_left;
    if (counts) checks_left = now.checks, request_check();
    int64_t writes = count_writes();
    run_executor(query, direction, count, once);
    if (counts) end_checks();
    if (now.flags & MAY_BE_SLOW) delay_statement();
    abort_statement_if_asked(query, writes);
}

/* A transaction that has written something holds its locks, and its changes are still invisible. */
static void on_transaction(int event, void *unused) {
    (void)unused;
    end_checks(); /* an error skips the end of on_run */
    if (event == XACT_EVENT_PRE_COMMIT || event == XACT_EVENT_PRE_PREPARE) abort_commit_if_asked();
    if (event < XACT_EVENT_PRE_COMMIT) forget_conflict(); /* The transaction has ended. */
    if (event != XACT_EVENT_PRE_COMMIT || now.preemption != BEFORE_COMMIT) return;
    if (((uint32_t(*)(void))postgres_symbol("GetTopTransactionIdIfAny"))()) sleep_for(now.pause);
}

/* Installs a hook, and returns the function that it must call. */
static void *chain(const char *hook, const char *standard, void *ours) {
    void **slot = postgres_symbol(hook);
    void *next = *slot ? *slot : postgres_symbol(standard);
    *slot = ours;
    return next;
}

void install_statement_hooks(void) {
    interrupt_pending = postgres_symbol("InterruptPending");
    check_pending = postgres_symbol("CheckClientConnectionPending");
    check_interval = postgres_symbol("client_connection_check_interval");
    start_executor = chain("ExecutorStart_hook", "standard_ExecutorStart", on_start);
    run_executor = chain("ExecutorRun_hook", "standard_ExecutorRun", on_run);
    ((void (*)(void (*)(int, void *), void *))postgres_symbol("RegisterXactCallback"))(on_transaction, NULL);
}
