/* Alarms, POSIX timers and timerfds, in virtual time. */
#include "tracer.h"

#include <sys/ioctl.h>
#include <sys/time.h>
#include <sys/timerfd.h>

/* TFD_IOC_SET_TICKS, whose header conflicts with those of the C library. */
#define SET_TICKS _IOW('T', 0, uint64_t)

/* A timer's key is ALARM, the number of a timerfd, or the ID of a POSIX timer. */
enum { ALARM = -1, FIRST_POSIX_TIMER = 1 << 24 };

typedef struct Timer {
    struct Timer *next;
    Process *process;
    int key, clock;
    bool follows_wall_clock;
    int64_t due, period;
    struct sigevent event;
} Timer;
static Timer *timers;

static Timer *timer_of(Thread *t, int key) {
    EACH(known, timers) {
        if (known->process == t->process && known->key == key) return known;
    }
    Timer *added = APPEND(timers);
    *added = (Timer){.process = t->process, .key = key, .clock = CLOCK_MONOTONIC, .due = NEVER, .event.sigev_signo = SIGALRM};
    return added;
}

static bool is_timerfd(const Timer *timer) {
    return timer->key != ALARM && timer->key < FIRST_POSIX_TIMER;
}

/* Adds to the count of the real timerfd. Returns false if the program has closed it. */
static bool add_expirations(Timer *timer, uint64_t count) {
    struct pollfd copy = {.fd = borrow(timer->process, timer->key), .events = POLLIN};
    bool is_open = !timerfd_gettime(copy.fd, &(struct itimerspec){0});
    if (is_open) {
        uint64_t unread;
        if (TEMP_FAILURE_RETRY(poll(&copy, 1, 0)) > 0 && read(copy.fd, &unread, sizeof unread) > 0) count += unread;
        timerfd_settime(copy.fd, TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value.tv_nsec = 1}, NULL);
        TEMP_FAILURE_RETRY(poll(&copy, 1, -1));
        if (count > 1 && ioctl(copy.fd, SET_TICKS, &count)) {
            refuse("use a kernel with CONFIG_CHECKPOINT_RESTORE", "a timerfd with [%lu] unread expirations", count);
        }
    }
    close(copy.fd);
    return is_open;
}

/* Returns the kernel's error for the call's descriptor, or 0. A new setting also discards the unread expirations. */
static long use_timerfd(Thread *t) {
    int copy = borrow(t->process, t->arg[0]);
    struct itimerspec disarmed = {0};
    long error = (t->call == SYS_timerfd_settime ? timerfd_settime(copy, 0, &disarmed, NULL) : timerfd_gettime(copy, &disarmed)) ? -errno : 0;
    close(copy);
    return error;
}

static void fire(Timer *timer) {
    int64_t delay = PAGE->now - timer->due;
    timer->due = timer->period ? after(timer->period - delay % timer->period) : NEVER;
    if (is_timerfd(timer)) {
        if (!add_expirations(timer, 1 + (timer->period ? delay / timer->period : 0))) timer->due = NEVER;
        return;
    }
    siginfo_t info;
    memset(&info, 0, sizeof info);
    info.si_signo = timer->event.sigev_signo;
    info.si_code = SI_TIMER;
    info.si_value = timer->event.sigev_value;
    Thread *target = timer->event.sigev_notify == SIGEV_THREAD_ID ? thread_with_id(timer->event._sigev_un._tid) : NULL;
    if (target) syscall(SYS_rt_tgsigqueueinfo, timer->process->pid, target->tid, info.si_signo, &info);
    if (timer->event.sigev_notify == SIGEV_SIGNAL) syscall(SYS_rt_sigqueueinfo, timer->process->pid, info.si_signo, &info);
    signal_count++;
}

/* Returns the time at which the next timer is due. */
int64_t fire_timers(void) {
    int64_t next = NEVER;
    EACH(timer, timers) {
        if (timer->process->is_dead) continue;
        if (timer->due <= PAGE->now) fire(timer);
        next = MIN(next, timer->due);
    }
    return next;
}

/* Brings the counts up to date before a read, because time also passes while a thread runs. */
void fire_timerfds(void) {
    EACH(timer, timers) {
        if (is_timerfd(timer) && !timer->process->is_dead && timer->due <= PAGE->now) fire(timer);
    }
}

void shift_wall_timers(int64_t nanos) {
    EACH(timer, timers) {
        if (timer->follows_wall_clock && timer->due != NEVER) timer->due += nanos;
    }
}

static int64_t time_left(Timer *timer) {
    return timer->due == NEVER ? 0 : timer->due - PAGE->now;
}

/* A setting consists of the period and the first expiry. */
static long put_setting(Thread *t, Timer *timer, long address, int64_t unit) {
    return !address ? 0 : put_time(t, address, timer->period, unit) ?: put_time(t, address + sizeof(struct timespec), time_left(timer), unit);
}

/* `addresses` are those of the new setting and of the old one. */
static long set_timer(Thread *t, Timer *timer, const long addresses[2], int64_t unit) {
    bool is_absolute = t->call != SYS_setitimer && t->arg[1] & TIMER_ABSTIME;
    int64_t period = get_time(t, addresses[0], unit), first = get_time(t, addresses[0] + sizeof(struct timespec), unit);
    long result = put_setting(t, timer, addresses[1], unit);
    timer->period = period;
    timer->follows_wall_clock = is_absolute && is_wall_clock(timer->clock);
    timer->due = !first ? NEVER : is_absolute ? on_clock(timer->clock, first) : after(first);
    return result;
}

static long set_alarm(Timer *timer, unsigned seconds) {
    long left = (time_left(timer) + SECOND - 1) / SECOND;
    timer->period = 0;
    timer->due = seconds ? after(seconds * SECOND) : NEVER;
    return left;
}

static long create_timer(Thread *t) {
    static int next_key = FIRST_POSIX_TIMER;
    int key = t->call == SYS_timer_create ? next_key++ : execute(t, t->call, t->arg);
    if (key < 0) return key;
    Timer *timer = timer_of(t, key);
    timer->clock = t->arg[0];
    timer->due = NEVER;
    if (t->call != SYS_timer_create) return key;
    if (t->arg[1]) timer->event = GET(t, t->arg[1], struct sigevent);
    return PUT(t, t->arg[2], key);
}

long timer_call(Thread *t) {
    long *arg = t->arg;
    switch (t->call) {
    case SYS_alarm: return set_alarm(timer_of(t, ALARM), arg[0]);
    case SYS_setitimer: return (int) arg[0] == ITIMER_REAL ? set_timer(t, timer_of(t, ALARM), arg + 1, MICROSECOND) : UNHANDLED;
    case SYS_getitimer:
        return (int) arg[0] == ITIMER_REAL ? put_setting(t, timer_of(t, ALARM), arg[1], MICROSECOND) : PUT(t, arg[1], (struct itimerval){0});
    case SYS_timer_create: case SYS_timerfd_create: return create_timer(t);
    case SYS_timer_settime: return set_timer(t, timer_of(t, arg[0]), arg + 2, 1);
    case SYS_timerfd_settime: return use_timerfd(t) ?: set_timer(t, timer_of(t, arg[0]), arg + 2, 1);
    case SYS_timerfd_gettime: return use_timerfd(t) ?: put_setting(t, timer_of(t, arg[0]), arg[1], 1);
    case SYS_timer_gettime: return put_setting(t, timer_of(t, arg[0]), arg[1], 1);
    case SYS_timer_delete:
        set_alarm(timer_of(t, arg[0]), 0);
        return 0;
    default: return UNHANDLED;
    }
}
