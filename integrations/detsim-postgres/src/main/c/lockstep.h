/*
 * A library that is preloaded into an unmodified postgres, to run it in lockstep with a simulation.
 *
 * A client backend runs only from a `go` frame until it would wait. Its clocks, timers, random bytes and process ID come from
 * the simulation. Backend.java is the other end of these frames:
 *
 *   to the backend:    struct go, then the bytes that the client has sent
 *   from the backend:  any number of OUTPUT and SIGNALED reports, then PARKED, EXITED or FAILED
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

/* The function that ours replaces. */
#define REAL(name) ({ static __typeof__(name) *real; if (!real) real = dlsym(RTLD_NEXT, #name); real; })
/* Nothing else is visible to postgres, whose own symbols could have the same names. */
#define REPLACES __attribute__((visibility("default")))
#define NEVER (-1)

enum report_kind { OUTPUT, SIGNALED, PARKED, EXITED, FAILED };
enum go_flag { END_OF_INPUT = 1, YIELD = 2 };

/* Times are in microseconds. */
struct go { int64_t wall, mono; int32_t flags, length; };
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
void open_channel(int client);
void exchange(void);
void report(enum report_kind kind, int64_t value, const void *bytes, size_t length);
void park(int64_t deadline, const char *reason);
_Noreturn void fail(const char *why);

/* waiting.c */
void share_helper_state(void);
void await_helpers(void);
void install_yield_hook(void);

/* clock.c */
extern int64_t alarm_at;
void set_start_time(void);

/* random.c */
void seed_random(uint64_t stream);
