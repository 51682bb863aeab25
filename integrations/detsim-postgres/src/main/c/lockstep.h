/*
 * A library that is preloaded into an unmodified postgres, to run it in lockstep with a simulation.
 *
 * A client backend runs only from a `go` frame until it would wait. Its clocks, timers, random bytes and process ID come from
 * the simulation. Backend.java is the other end of these frames:
 *
 *   to the postmaster: struct ends, once for each connection
 *   to the backend:    struct go, then the bytes that the client has sent
 *   from the backend:  any number of OUTPUT, SIGNALED, KEEP_ALIVE and ABORTED reports, then PARKED, ASKS_FOR_DELAY, EXITED or FAILED
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#ifndef __GLIBC__
/* The build succeeds with another C library, such as musl, but guard.c then refuses to run. */
#define __itimer_which_t int
#define __SOCKADDR_ARG struct sockaddr *restrict
#define __CONST_SOCKADDR_ARG const struct sockaddr *
#elif defined __x86_64__
/* The default version of dlsym would tie the library to glibc 2.34 or later. */
__asm__(".symver dlsym, dlsym@GLIBC_2.2.5");
#elif defined __aarch64__
__asm__(".symver dlsym, dlsym@GLIBC_2.17");
#endif

/* In glibc, __SOCKADDR_ARG is a union of pointers. */
#define SOCKET_ADDRESS(argument) (*(struct sockaddr *const *)&(argument))
/* The function that ours replaces. */
#define REAL(name) ({ static __typeof__(name) *real; if (!real) real = dlsym(RTLD_NEXT, #name); real; })
/* Nothing else is visible to postgres, whose own symbols could have the same names. */
#define REPLACES __attribute__((visibility("default")))
#define NEVER (-1)

enum report_kind { OUTPUT, SIGNALED, PARKED, EXITED, FAILED, KEEP_ALIVE, ASKS_FOR_DELAY, ABORTED };
enum go_flag { END_OF_INPUT = 1, TERMINATE = 2, MAY_BE_SLOW = 4, DEADLOCKS = 8, FAILS_TO_SERIALIZE = 16 };
enum preemption { NOWHERE, AFTER_SNAPSHOT, INSIDE, BEFORE_COMMIT };

/* The IPv6 or IPv4-mapped addresses of a simulated connection, and the client's port. */
struct ends { unsigned char server[16], client[16]; int32_t port; };
/*
 * Times are in microseconds. `delay` answers ASKS_FOR_DELAY. If the backend reaches the point `preemption`, it sleeps for `pause`.
 * INSIDE is the statement's interrupt check with the number `checks`.
 */
struct go { int64_t wall, mono, delay; int32_t preemption, checks, pause, flags, length, unused; };
/* `value` is the deadline for PARKED, and the ID of the other backend for SIGNALED. */
struct report { int64_t value; int32_t kind, id, length, unused; };

/* The simulated process ID in a client backend, and 0 in all other processes. */
extern pid_t backend_id;
/* The latest frame from the simulation. */
extern struct go now;

/* guard.c */
void *postgres_symbol(const char *name);
int64_t number_in_environment(const char *name);
void require_own_directory(void);
void refuse_program(void);

/* channel.c */
void read_ends(int client, struct sockaddr *address, socklen_t *length);
void open_channel(int client);
void exchange(void);
void report(enum report_kind kind, int64_t value, const void *bytes, size_t length);
void park(int64_t deadline, const char *reason);
int64_t ask_for_delay(void);
[[noreturn]] void fail(const char *why);

/* waiting.c */
void share_helper_state(void);
void await_helpers(void);
void install_statement_hooks(void);

/* aborts.c */
int64_t count_writes(void);
void abort_statement_if_asked(void *query, int64_t writes_before);
void abort_commit_if_asked(void);
void forget_conflict(void);

/* clock.c */
/* The library's own setting for client_connection_check_interval, in milliseconds. Its timer never rings. */
#define ENDLESS_MILLIS INT32_MAX
extern int64_t alarm_at;
void set_start_time(void);

/* random.c */
void seed_random(uint64_t stream);
