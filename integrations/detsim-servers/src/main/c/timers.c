/* Alarms, POSIX timers and timerfds, in virtual time. */
#include "tracer.h"

#include <sys/time.h>
#include <sys/timerfd.h>

/* A timer's key is ALARM, the number of a timerfd, or the ID of a POSIX timer. */
enum { ALARM = -1, FIRST_POSIX_TIMER = 1 << 24 };

typedef struct Timer {
    struct Timer *next;
    Process *process;
    int key, clock;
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

/* Makes the real timerfd expire now, or resets it. Returns false if the program has closed it. */
static bool set_expired(Timer *timer, bool is_expired) {
    int copy = borrow(timer->process, timer->key);
    bool is_open = !timerfd_settime(copy, TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value.tv_nsec = is_expired}, NULL);
    if (is_open && is_expired) TEMP_FAILURE_RETRY(poll(&(struct pollfd){.fd = copy, .events = POLLIN}, 1, -1));
    close(copy);
    return is_open;
}

static void fire(Timer *timer) {
    timer->due = timer->period ? after(timer->period - (PAGE->now - timer->due) % timer->period) : NEVER;
    if (timer->key != ALARM && timer->key < FIRST_POSIX_TIMER) {
        if (!set_expired(timer, true)) timer->due = NEVER;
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
    case SYS_timerfd_settime: return set_expired(timer_of(t, arg[0]), false) ? set_timer(t, timer_of(t, arg[0]), arg + 2, 1) : -EINVAL;
    case SYS_timer_gettime: case SYS_timerfd_gettime: return put_setting(t, timer_of(t, arg[0]), arg[1], 1);
    case SYS_timer_delete:
        set_alarm(timer_of(t, arg[0]), 0);
        return 0;
    default: return UNHANDLED;
    }
}
