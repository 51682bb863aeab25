/* Hands control back to the simulation wherever a backend would wait, and keeps the server's helper processes from acting on their own. */
#include "lockstep.h"

#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <time.h>

enum helper { WAL_WRITER = 1, BACKGROUND_WRITER = 2, CHECKPOINTER = 4, ALL_HELPERS = 7 };
enum { YIELD_MICROS = 200, WAIT_CLASS_MASK = 0x7F000000, WAIT_CLASS_LOCK = 0x03000000 };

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

REPLACES int epoll_wait(int set, struct epoll_event *events, int most, int millis) {
    if (!backend_id) return wait_outside_backend(set, events, most, millis);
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

/* A statement has taken its snapshot but has read nothing. If others run here, races within one statement can happen. */
static void (*start_executor)(void *query, int flags);

static void yield_then_start(void *query, int flags) {
    if (now.flags & YIELD) sleep_for(YIELD_MICROS);
    start_executor(query, flags);
}

void install_yield_hook(void) {
    void (**hook)(void *, int) = postgres_symbol("ExecutorStart_hook");
    start_executor = *hook ? *hook : postgres_symbol("standard_ExecutorStart");
    *hook = yield_then_start;
}
