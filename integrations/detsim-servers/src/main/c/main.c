/* tracer SEED NAME ADDRESS MACHINE VARIABLE=VALUE... PROGRAM ARGUMENT...: serves the JVM's frames until its input ends. */
#include "sockets.h"

#include <sched.h>

/* How far the program's clock can get ahead of the simulation's. */
#define MAX_LEAD MILLISECOND

const char *host_name;
uint32_t host_address;

/* Only one thread runs at a time, and a switch between the tracer and the program is much cheaper within one core. */
static void stay_on_this_core(void) {
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET(sched_getcpu(), &one);
    sched_setaffinity(0, sizeof one, &one);
}

static void serve_step(int64_t now, int64_t wall) {
    if (now > PAGE->now) PAGE->now = now;
    set_wall_offset(wall - now);
    PAGE->limit = now + MAX_LEAD;
    int64_t deadline = step();
    send_output();
    if (processes->is_dead) {
        int status = processes->status;
        kill_all();
        drain_links();
        send_frame((struct frame){EXIT, .a = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status), .b = call_digest}, NULL);
    }
    send_frame((struct frame){STEP, .a = deadline, .b = call_digest}, NULL);
    fflush(stdout);
}

static void serve(void) {
    static char bytes[MAX_FRAME_BYTES];
    for (struct frame frame; fread(&frame, sizeof frame, 1, stdin) == 1;) {
        size_t length = frame.length;
        if (length > sizeof bytes || fread(bytes, 1, length, stdin) != length) return;
        if (frame.kind == STEP) {
            serve_step(frame.a, frame.b);
        } else if (frame.kind != SIGNAL) {
            receive_link_frame(&frame, bytes);
        } else if (!processes->is_dead) {
            kill(processes->pid, frame.a);
            signal_count++;
        }
    }
}

int main(int count, char **arguments) {
    if (count < 6) {
        fputs("only detsim-servers can start this program\n", stderr);
        return 2;
    }
    setsid(); /* A signal from the terminal is for the JVM, whose end closes the input. */
    signal(SIGPIPE, SIG_IGN);
    stay_on_this_core();
    seed_random(strtoll(arguments[1], NULL, 10));
    host_name = arguments[2];
    host_address = ntohl(inet_addr(arguments[3]));
    set_directories(arguments[4]);
    create_page();
    prepare_borrowing();
    open_links();
    launch(arguments + 5);
    trap_own_instructions();
    serve();
    kill_all();
    return 0;
}
