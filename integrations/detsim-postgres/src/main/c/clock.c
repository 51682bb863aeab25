/* The clocks and the timer of a backend are those of its node. */
#include "lockstep.h"

#include <time.h>

/* Postgres counts microseconds from the year 2000. */
static const int64_t POSTGRES_EPOCH = 946684800LL * 1000000;

int64_t alarm_at = NEVER;

/* The postmaster runs in real time, so a backend inherits real values of pg_postmaster_start_time() and pg_conf_load_time(). */
void set_start_time(void) {
    int64_t started = number_in_environment("LOCKSTEP_STARTED") - POSTGRES_EPOCH;
    *(int64_t *)postgres_symbol("PgStartTime") = started;
    *(int64_t *)postgres_symbol("PgReloadTime") = started;
}

REPLACES int gettimeofday(struct timeval *restrict time, void *restrict zone) {
    if (!backend_id) return REAL(gettimeofday)(time, zone);
    *time = (struct timeval){now.wall / 1000000, now.wall % 1000000};
    return 0;
}

REPLACES int clock_gettime(clockid_t clock, struct timespec *time) {
    if (!backend_id) return REAL(clock_gettime)(clock, time);
    int64_t micros = clock == CLOCK_REALTIME ? now.wall : now.mono;
    *time = (struct timespec){micros / 1000000, micros % 1000000 * 1000};
    return 0;
}

REPLACES time_t time(time_t *copy) {
    time_t seconds = backend_id ? now.wall / 1000000 : REAL(time)(NULL);
    return copy ? *copy = seconds : seconds;
}

/* Postgres sets the timer to the remaining time of its next timeout, which can be a little less than ENDLESS_MILLIS. */
REPLACES int setitimer(__itimer_which_t which, const struct itimerval *restrict value, struct itimerval *restrict old) {
    if (!backend_id || which != ITIMER_REAL) return REAL(setitimer)(which, value, old);
    int64_t micros = value->it_value.tv_sec * 1000000LL + value->it_value.tv_usec;
    alarm_at = micros && micros < ENDLESS_MILLIS * 900LL ? now.mono + micros : NEVER;
    return 0;
}
