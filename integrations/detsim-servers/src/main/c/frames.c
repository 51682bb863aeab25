/* What the tracer tells the JVM: frames, refusals, and the program's standard output and error. */
#include "tracer.h"

#include <stdarg.h>
#include <sys/mman.h>

static int output = -1;

void send_frame(struct frame frame, const void *bytes) {
    fwrite(&frame, sizeof frame, 1, stdout);
    if (frame.length) fwrite(bytes, 1, frame.length, stdout);
}

/* Fails the run. The format describes what cannot be simulated, as the subject of a sentence. */
void refuse(const char *remedy, const char *format, ...) {
    char text[2 * PATH_MAX];
    va_list arguments;
    va_start(arguments, format);
    int start = sprintf(text, "%s\n", remedy);
    vsnprintf(text + start, sizeof text - start, format, arguments);
    va_end(arguments);
    send_output();
    send_frame((struct frame){REFUSAL, .length = strlen(text)}, text);
    fflush(stdout);
    kill_all();
    _exit(1);
}

/* Returns the result of one of the tracer's own calls, unless that call has failed. */
long checked(long result, const char *action) {
    if (result >= 0) return result;
    bool is_forbidden = errno == EPERM || errno == EACCES || errno == ENOSYS;
    refuse(is_forbidden ? "use Linux 5.6 or later with kernel.yama.ptrace_scope at 0 or 1, and do not run the JVM under strace -f."
                          " In a container, use the default seccomp profile, or add --cap-add=SYS_PTRACE --security-opt seccomp=unconfined"
                        : "check the free space in java.io.tmpdir, and the limits on memory, processes and open files",
           "a process on a system where [%s] fails (%m)", action);
}

/* Returns the program's standard output. It is a file, so that a write never waits. */
int open_output(void) {
    output = checked(memfd_create("output", MFD_CLOEXEC), "memfd_create");
    fcntl(output, F_SETFL, O_APPEND);
    return output;
}

void send_output(void) {
    static char bytes[MAX_FRAME_BYTES];
    off_t sent = 0;
    for (ssize_t length; (length = pread(output, bytes, sizeof bytes, sent)) > 0; sent += length) {
        send_frame((struct frame){OUTPUT, .length = length}, bytes);
    }
    if (sent && ftruncate(output, 0)) abort();
}
