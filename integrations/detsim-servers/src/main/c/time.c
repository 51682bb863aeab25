/* Clocks, sleeps, and the other calls that only take time. */
#include "tracer.h"

#include <sys/mman.h>
#include <sys/times.h>
#include <time.h>

#define MAX_FSYNC_NANOS (500 * MICROSECOND)
#define YIELD_NANOS (10 * MICROSECOND)
/* times(2) counts in these units. Programs spin on it to find that out, so a call takes a tenth of one. */
#define CLOCK_TICK (10 * MILLISECOND)

/* Reads a timespec (unit 1) or a timeval (unit MICROSECOND). A null address means no limit. */
int64_t get_time(Thread *t, long address, int64_t unit) {
    struct timespec time = GET(t, address, struct timespec);
    if (!address || time.tv_sec >= NEVER / SECOND - 1) return NEVER;
    return time.tv_sec < 0 ? 0 : time.tv_sec * SECOND + time.tv_nsec * unit;
}

long put_time(Thread *t, long address, int64_t nanos, int64_t unit) {
    if (nanos < 0) nanos = 0;
    return PUT(t, address, (struct timespec){nanos / SECOND, nanos % SECOND / unit});
}

int64_t after(int64_t nanos) {
    return nanos > NEVER - PAGE->now ? NEVER : PAGE->now + nanos;
}

bool is_wall_clock(int clock) {
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
}

static int64_t offset_of(int clock) {
    return is_wall_clock(clock) ? PAGE->wall_offset : 0;
}

/* A wait until a time of the wall clock ends when that clock shows the time, even after a jump. */
void set_wall_offset(int64_t offset) {
    int64_t jump = offset - PAGE->wall_offset;
    PAGE->wall_offset = offset;
    EACH(t, threads) {
        if (t->wait.follows_wall_clock && t->wait.deadline != NEVER) t->wait.deadline -= jump;
    }
    shift_wall_timers(-jump);
}

/* A negative ID names a thread or a process, as pthread_getcpuclockid and clock_getcpuclockid encode it. */
static long read_clock(Thread *t, int clock) {
    enum { OF_THREAD = 4 };
    if (clock >= 0 && clock != CLOCK_PROCESS_CPUTIME_ID && clock != CLOCK_THREAD_CPUTIME_ID) {
        return put_time(t, t->arg[1], PAGE->now + offset_of(clock), 1);
    }
    Thread *owner = clock < 0 && ~(clock >> 3) ? thread_with_id(~(clock >> 3)) : t;
    if (!owner) return -EINVAL;
    bool is_of_thread = clock < 0 ? clock & OF_THREAD : clock == CLOCK_THREAD_CPUTIME_ID;
    return put_time(t, t->arg[1], is_of_thread ? owner->cpu_time : owner->process->cpu_time, 1);
}

/* Converts a time of any clock to the monotonic clock. */
int64_t on_clock(int clock, int64_t time) {
    return time == NEVER ? NEVER : time - offset_of(clock);
}

long on_timeout(long result, long replacement) {
    return result == -ETIMEDOUT ? replacement : result;
}

static long sleep_until(Thread *t, int clock, int64_t time) {
    t->wait.follows_wall_clock = is_wall_clock(clock);
    return on_timeout(park(t, on_clock(clock, time)), 0);
}

static long sleep_for(Thread *t, long duration, long remainder) {
    long result = park(t, after(get_time(t, duration, 1)));
    if (result == -EINTR) put_time(t, remainder, t->wait.deadline - PAGE->now, 1);
    return on_timeout(result, 0);
}

/* Returns the kernel's error for the descriptor and the range of a sync call, or 0. */
static long check_sync(Thread *t) {
    enum { RANGE_FLAGS = SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER };
    if (t->call == SYS_sync || t->call == SYS_msync) return 0;
    struct stat file;
    long error = stat_open_file(t->process, t->arg[0], &file);
    if (error || t->call == SYS_syncfs) return error;
    bool has_range = t->call == SYS_sync_file_range;
    if (has_range && (t->arg[1] < 0 || t->arg[2] < 0 || (int) t->arg[3] & ~RANGE_FLAGS)) return -EINVAL;
    return S_ISREG(file.st_mode) || S_ISDIR(file.st_mode) ? 0 : has_range ? -ESPIPE : -EINVAL;
}

/* The files outlive each simulated crash, so they need not reach the real disk. Without MS_SYNC, msync only checks its arguments. */
static long sync_files(Thread *t) {
    t->wait.ignores_signals = true;
    long result = (t->wait.has_begun ? 0 : check_sync(t)) ?: on_timeout(park(t, after(next_random() % MAX_FSYNC_NANOS)), 0);
    if (result || t->call != SYS_msync) return result;
    return EXECUTE(t, SYS_msync, t->arg[0], t->arg[1], t->arg[2] & MS_ASYNC ? t->arg[2] : t->arg[2] & ~MS_SYNC);
}

long time_call(Thread *t) {
    long *arg = t->arg;
    int64_t wall = PAGE->now + PAGE->wall_offset;
    switch (t->call) {
    case SYS_clock_gettime: return read_clock(t, arg[0]);
    case SYS_clock_getres: return put_time(t, arg[1], 1, 1);
    case SYS_gettimeofday: return put_time(t, arg[0], wall, MICROSECOND) ?: PUT(t, arg[1], 0L);
    case SYS_time: return PUT(t, arg[0], wall / SECOND) ?: wall / SECOND;
    case SYS_nanosleep: return sleep_for(t, arg[0], arg[1]);
    case SYS_clock_nanosleep:
        return arg[1] & TIMER_ABSTIME ? sleep_until(t, arg[0], get_time(t, arg[2], 1)) : sleep_for(t, arg[2], arg[3]);
    case SYS_times:
        PAGE->now += CLOCK_TICK / 10;
        return PUT(t, arg[0], (struct tms){0}) ?: PAGE->now / CLOCK_TICK;
    case SYS_sched_yield:
        PAGE->now += YIELD_NANOS;
        return 0;
    case SYS_fsync: case SYS_fdatasync: case SYS_msync: case SYS_sync_file_range: case SYS_syncfs: case SYS_sync:
        return sync_files(t);
    default: return UNHANDLED;
    }
}
