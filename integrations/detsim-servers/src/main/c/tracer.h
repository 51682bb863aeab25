/*
 * The tracer runs an unmodified Linux x86-64 program in lockstep with a simulation. It knows no particular server.
 *
 * A seccomp filter stops the program at each system call that can wait, or whose result depends on the machine. Only one thread of the
 * process tree runs at a time, and the kernel gets a call only when it returns at once. The JVM sends frames on standard input, and
 * receives frames on standard output. Frame.java describes them.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/user.h>
#include <sys/wait.h>
#include <unistd.h>

#include "page.h"

#define MICROSECOND 1000LL
#define MILLISECOND 1000000LL
#define SECOND 1000000000LL
#define NEVER INT64_MAX
/* Virtual process IDs are larger than any real one, so an untranslated ID names no process. */
#define FIRST_ID 5000000
/* The user and group that the program sees. */
#define USER_ID 1000
#define STACK_BYTES (8L << 20)

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define MIN(a, b) ((a) < (b) ? (a) : (b))
#define EACH(item, list) for (__typeof__(list) item = list; item; item = item->next)
#define APPEND(list) ({ __typeof__(list) *end = &list; while (*end) end = &(*end)->next; *end = allocate(sizeof **end); })
#define GET(t, address, type) ({ type got; get(t, address, &got, sizeof got); got; })
#define PUT(t, address, ...) ({ __auto_type given = (__VA_ARGS__); put(t, address, &given, sizeof given); })
#define INJECT(t, call, ...) inject(t, call, (long[5]){__VA_ARGS__})
#define EXECUTE(t, call, ...) execute(t, call, (long[6]){__VA_ARGS__})

/* A handler of system calls returns the call's result, or one of these. */
enum {
    KERNEL = -5000, /* the kernel executes the call as it is */
    PARKED,         /* the thread waits, and the handler runs again when it wakes up */
    RESUMED,        /* the handler has set the registers itself */
    UNHANDLED,      /* the call belongs to another handler */
};
/* The kernel's internal results for a call that a signal has interrupted. */
enum { ERESTARTSYS = 512, ERESTARTNOHAND = 514 };
/* What resume returns at the end of a system call. */
enum { CALL_END = SIGTRAP | 0x80 };

enum kind { STEP, SIGNAL, OUTPUT, EXIT, REFUSAL, LISTEN, ACCEPT, CONNECT, DATA, END_OF_DATA, CLOSE, THROTTLE, OPTION, WAITING };
struct frame { int32_t kind, id; int64_t a, b; int32_t c, length; };
enum { MAX_FRAME_BYTES = 1 << 16 };

typedef struct Process {
    struct Process *next, *parent;
    pid_t pid, lender;
    long heap_end;
    int64_t cpu_time;
    int id, group, pidfd, status;
    bool is_dead, is_reaped;
    struct rlimit limits[RLIM_NLIMITS];
} Process;

/* The state of the current system call, which is cleared when it returns. */
struct wait {
    bool has_begun, is_woken, is_private, ignores_signals, follows_wall_clock;
    int64_t deadline;
    long futex, futex_bits, futex_order;
    long signal_mask; /* the address of the mask that applies during the wait */
    uint64_t awaited_signals;
    long progress;    /* the bytes that are already written, the ID of the child of a vfork, or 1 if accept has asked for its client */
};

typedef struct Thread {
    struct Thread *next, *vfork_parent;
    Process *process;
    pid_t tid;
    int id, watched_count;
    bool is_dead, is_parked, is_in_call;
    struct user_regs_struct regs;
    long call, arg[6], clear_tid;
    int64_t cpu_time;
    long seen_signals; /* the signal_count at which it last had no pending signal */
    struct wait wait;
    struct pollfd *watched;
} Thread;

/* main.c */
extern const char *host_name;
extern uint32_t host_address;

/* frames.c */
void send_frame(struct frame, const void *bytes);
[[noreturn]] void refuse(const char *remedy, const char *format, ...) __attribute__((format(printf, 2, 3)));
#define unsupported(...) refuse("turn off the server's feature that needs it", __VA_ARGS__)
long checked(long result, const char *action);
int open_output(void);
void send_output(void);

/* memory.c */
void *allocate(size_t);
void *resize(void *, size_t);
bool get(Thread *, long address, void *bytes, size_t length);
long put(Thread *, long address, const void *bytes, size_t length);
long get_path(Thread *, long address, char path[PATH_MAX]);

/* borrowing.c */
void prepare_borrowing(void);
int open_process(pid_t);
bool start_lender(Thread *);
int borrow(Process *, int fd);
long stat_open_file(Process *, int fd, struct stat *);

/* random.c */
void seed_random(uint64_t);
uint64_t next_random(void);
long put_random(Thread *, long address, size_t length);

/* scheduler.c */
extern uint64_t call_digest;
long park(Thread *, int64_t deadline);
void suspend(Thread *, int64_t nanos);
int64_t step(void);

/* filter.c, launch.c */
const char *call_name(long);
int install_filter(void);
void launch(char **command);

/* tracing.c */
extern Thread *threads;
extern Process *processes;
Thread *add_thread(pid_t, Process *creator, bool is_same_process);
void await_first_stop(pid_t);
void release_vfork_parent(Thread *);
void kill_process(Process *);
void kill_all(void);
int resume(Thread *, int request, long signal);
int begin_call(Thread *, long call, const long arg[6]);
long call_result(Thread *);
long execute(Thread *, long call, const long arg[6]);
void rewind_call(Thread *);
bool run_to_next_call(Thread *);

/* spinning.c */
extern volatile bool is_probe_pending;
enum { SPINS = -1, PROGRESSES = -2 };
void watch_running(Thread *, bool may_probe);
void restart_watch(void);
int probe(Thread *);

/* exec.c, layout.c, instructions.c */
extern const char lend_descriptors[];
void create_page(void);
long in_page(const char *label);
long inject(Thread *, long call, const long arg[5]);
void fix_addresses(Thread *);
long heap_call(Thread *);
long exec_call(Thread *);
void trap_own_instructions(void);
bool emulate_instruction(Thread *);

/* processes.c */
Thread *thread_with_id(int);
long process_call(Thread *);

/* signals.c */
extern long signal_count;
extern bool has_io_signals;
bool is_interrupted(Thread *);
bool is_signaled(Thread *);
long restartable(Thread *, long result);
void hide_sender(Thread *);
long signal_call(Thread *);

/* futex.c */
int wake_futex(Process *, long address, bool is_private, long bits, int most);
long futex_call(Thread *);

/* polling.c */
void unwatch(Thread *);
long await_descriptor(Thread *, int fd, short events, int64_t timeout);
bool poll_watched(int other);
long polling_call(Thread *);

/* time.c, timers.c */
int64_t get_time(Thread *, long address, int64_t unit);
long put_time(Thread *, long address, int64_t nanos, int64_t unit);
int64_t after(int64_t nanos);
bool is_wall_clock(int clock);
int64_t on_clock(int clock, int64_t time);
void set_wall_offset(int64_t);
void shift_wall_timers(int64_t nanos);
long on_timeout(long result, long replacement);
long time_call(Thread *);
int64_t fire_timers(void);
void fire_timerfds(void);
long timer_call(Thread *);

/* paths.c */
typedef struct {
    char given[PATH_MAX], real[PATH_MAX];
    bool is_redirected;
} Path;
void set_directories(const char *machine);
long resolve(Thread *, int directory, Path *);
long resolve_argument(Thread *, int directory, long address, Path *);
long kernel_path(const Path *, long address, int slot);
bool is_in_home(const char *real);
const char *socket_path(const Path *);
bool is_machine_file(const Path *);
void require_in_home(Thread *, const Path *, bool follows_link);
long read_link(const char *link, char target[PATH_MAX]);
void to_virtual(char path[PATH_MAX]);

/* files.c, metadata.c, descriptors.c, streams.c, machine.c */
long file_call(Thread *);
void note_created(const Path *);
long metadata_call(Thread *);
long descriptor_call(Thread *);
long await_ready(Thread *, short events);
long stream_call(Thread *);
void set_default_limits(Process *);
long machine_call(Thread *);

/* links.c, sockets.c */
extern int link_events;
void open_links(void);
void receive_link_frame(const struct frame *, const char *bytes);
void flush_links(void);
void drain_links(void);
long socket_call(Thread *);
