/* Threads, child processes, signals and timers. */
#include "probe.h"

#include <sys/auxv.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/timerfd.h>
#include <x86intrin.h>

static volatile int flag, counter, ends[2];

static void *set_flag(void *unused) {
    usleep(100);
    flag = 1;
    return unused;
}

void spins(void) {
    pthread_t other;
    pthread_create(&other, NULL, set_flag, NULL);
    while (!flag) continue;
    SHOW(pthread_join(other, NULL));
}

/* The loop changes only memory. A switch in it would depend on real time. */
void counts(void) {
    pthread_t other;
    pthread_create(&other, NULL, set_flag, NULL);
    __asm__ volatile("1: incl %0; cmpl $50000000, %0; jne 1b" : "+m"(counter));
    printf("%d", flag);
}

static void *increment(void *unused) {
    int before = counter;
    sched_yield();
    counter = before + 1;
    return unused;
}

void races(void) {
    pthread_t other;
    pthread_create(&other, NULL, increment, NULL);
    increment(NULL);
    pthread_join(other, NULL);
    printf("%d", counter);
}

static void *wait_forever(void *unused) {
    pause();
    return unused;
}

void children(void) {
    int pair[2], status;
    long total = 0;
    SHOW(pipe(pair));
    pid_t child = fork();
    if (!child) _exit(write(pair[1], bytes, sizeof bytes) == sizeof bytes ? 7 : 1);
    close(pair[1]);
    for (long length; (length = read(pair[0], bytes, sizeof bytes)) > 0;) total += length;
    SHOW(total);
    SHOW(waitpid(child, &status, 0) == child ? status : -1);
    if (!(child = fork())) wait_forever(NULL);
    SHOW(waitpid(child, &status, WNOHANG));
    SHOW(kill(child, SIGTERM));
    siginfo_t info;
    SHOW(waitid(P_PID, child, &info, WEXITED) ?: info.si_status);
    SHOW(wait(NULL));
    SHOW(system("exit 3"));
    pthread_t other;
    pthread_create(&other, NULL, wait_forever, NULL);
    usleep(100);
    SHOW(pthread_cancel(other) ?: pthread_join(other, NULL));
}

static void on_alarm(int signal) {
    counter += flag ? write(ends[1], &signal, 1) : 1;
}

void signals(void) {
    sigset_t only_alarm, none;
    sigemptyset(&none);
    sigemptyset(&only_alarm);
    sigaddset(&only_alarm, SIGALRM);
    SHOW(pipe((int *) ends));
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = on_alarm}, NULL);
    ualarm(1000, 1000);
    long interrupted = read(ends[0], bytes, 1) < 0 && errno == EINTR && sleep(1000) > 900;
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = on_alarm, .sa_flags = SA_RESTART}, NULL);
    SHOW(interrupted);
    flag = 1;
    SHOW(read(ends[0], bytes, 1));
    sigprocmask(SIG_BLOCK, &only_alarm, NULL);
    counter = 0;
    SHOW(ppoll(NULL, 0, NULL, &none));
    SHOW(sigsuspend(&none));
    SHOW(counter);
    SHOW(sigwaitinfo(&only_alarm, NULL));
    int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    SHOW(timerfd_settime(timer, 0, &(struct itimerspec){.it_value.tv_nsec = 1000000}, NULL));
    SHOW(read(timer, bytes, 8));
    fd_set set = {0};
    struct timeval limit = {0, 100};
    FD_SET(timer, &set);
    SHOW(select(timer + 1, &set, NULL, NULL, &limit));
    SHOW(FD_ISSET(timer, &set) + limit.tv_usec);
    int pair[2];
    signal(SIGIO, on_alarm);
    SHOW(pipe(pair) ?: ioctl(pair[0], FIOASYNC, &(int){1}) ?: fcntl(pair[0], F_SETOWN, getpid()));
    counter = 0;
    SHOW(write(pair[1], "a", 1) == 1 ? counter : 0);
}

static long monotonic_nanos(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000000000 + now.tv_nsec;
}

/* The count must agree with the clock, however long each step takes: after a start in the past, a sleep, and a busy wait. */
void expirations(void) {
    enum { PERIOD = 100000 };
    int timer = timerfd_create(CLOCK_MONOTONIC, 0), copy = dup(timer);
    long start = monotonic_nanos(), total = 0, count = 0;
    usleep(1000);
    SHOW(timerfd_settime(timer, TFD_TIMER_ABSTIME, &(struct itimerspec){{0, PERIOD}, {start / 1000000000, start % 1000000000}}, NULL));
    for (int round = 0; round < 3; round++) {
        if (round) usleep(1000);
        for (long end = monotonic_nanos() + 3 * PERIOD; round == 2 && monotonic_nanos() < end;) continue;
        long least = 1 + (monotonic_nanos() - start) / PERIOD;
        SHOW(read(copy, &count, 8));
        total += count;
        SHOW(total >= least && total <= 1 + (monotonic_nanos() - start) / PERIOD);
    }
    usleep(1000);
    SHOW(timerfd_settime(timer, 0, &(struct itimerspec){.it_value.tv_nsec = 1}, NULL));
    SHOW(read(timer, &count, 8) == 8 ? count : -1);
    SHOW(close(timer) ?: timerfd_gettime(timer, &(struct itimerspec){0}));
    SHOW(timerfd_settime(timer, 0, &(struct itimerspec){0}, NULL));
}

/* Everything here differs between two real runs. */
void observes(void) {
    long random[2];
    struct stat file;
    SHOW(getrandom(random, 8, 0) + read(open("/dev/urandom", O_RDONLY), random + 1, 8));
    fstat(creat("new", 0600), &file);
    sleep(60);
    printf("%lx %lx %llu %d %p %p %s %lu %ld time=%ld\n", random[0], random[1], __rdtsc(), getpid(), (void *) &file, malloc(1),
           getcwd(bytes, 999), file.st_ino, file.st_mtime, time(NULL));
}

static long nanos_of(clockid_t clock) {
    struct timespec now;
    return clock_gettime(clock, &now) ?: now.tv_sec * 1000000000 + now.tv_nsec;
}

void cpu_clocks(void) {
    clockid_t clocks[4] = {CLOCK_PROCESS_CPUTIME_ID, CLOCK_THREAD_CPUTIME_ID};
    SHOW(pthread_getcpuclockid(pthread_self(), clocks + 2) ?: clock_getcpuclockid(0, clocks + 3));
    for (int i = 0; i < 4; i++) {
        long start = nanos_of(clocks[i]);
        usleep(50000);
        SHOW(start > 0 && nanos_of(clocks[i]) - start < 25000000);
        while (nanos_of(clocks[i]) - start < 1000000) continue;
    }
}

/* Waits in the way that the argument names, for 50 s from now, and prints the seconds that it took. */
void awaits_time(void) {
    clockid_t clock = strcmp(arguments[0], "monotonic") ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    struct timespec until = {nanos_of(clock) / 1000000000 + 50, nanos_of(clock) % 1000000000};
    long start = monotonic_nanos();
    if (!strcmp(arguments[0], "condition")) {
        pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
        pthread_mutex_lock(&mutex);
        pthread_cond_timedwait(&(pthread_cond_t) PTHREAD_COND_INITIALIZER, &mutex, &until);
    } else if (!strcmp(arguments[0], "timer")) {
        int timer = timerfd_create(clock, 0);
        timerfd_settime(timer, TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value = until}, NULL);
        poll(&(struct pollfd){.fd = timer, .events = POLLIN}, 1, -1);
    } else if (!strcmp(arguments[0], "relative")) {
        clock_nanosleep(clock, 0, &(struct timespec){50, 0}, NULL);
    } else {
        clock_nanosleep(clock, TIMER_ABSTIME, &until, NULL);
    }
    printf("%ld", (monotonic_nanos() - start + 500000000) / 1000000000);
}

static void *own_stack(void *unused) {
    return (char *) __builtin_frame_address(0) + (long) unused;
}

/* Prints an address of each kind that the kernel randomizes. */
void addresses(void) {
    pthread_t thread;
    void *stack;
    pthread_create(&thread, NULL, own_stack, NULL);
    pthread_join(thread, &stack);
    printf("%p %p %p %p %p %p %p %p", (void *) addresses, (void *) stdout, (void *) arguments[-1], (void *) &thread, stack, malloc(1),
           malloc(1 << 24), mmap(NULL, 1, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS | MAP_32BIT, -1, 0));
    for (int type = AT_PHDR; type < 64; type++) printf(" %lx", getauxval(type));
}
