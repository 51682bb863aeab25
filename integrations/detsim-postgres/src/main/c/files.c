/*
 * Keeps the server from changing files outside its data directory. They belong to the real machine, so they would outlast the run and be
 * shared by all seeds. Reading stays allowed, as it is for every node.
 */
#undef _FORTIFY_SOURCE
#include "lockstep.h"

#include <fcntl.h>
#include <stdarg.h>
#include <sys/stat.h>

/* The data directory is the working directory, and server.sh gives it this name. It contains no link, because symlink checks its target. */
#define DATA_DIRECTORY "/proc/self/cwd/"

static int climbs(const char *path) {
    for (const char *dots = path; (dots = strstr(dots, "..")); dots++) {
        if ((dots == path || dots[-1] == '/') && (!dots[2] || dots[2] == '/')) return 1;
    }
    return 0;
}

/* Fails the run if a client has asked for the change. Other processes get an error, which the server logs. */
static int is_refused(const char *path) {
    int is_inside = *path != '/' || !strncmp(path, DATA_DIRECTORY, strlen(DATA_DIRECTORY));
    if (is_inside && !climbs(path)) return 0;
    if (backend_id) {
        char why[512];
        snprintf(why, sizeof why,
                 "changing the real file [%.256s], as COPY TO, lo_export and CREATE TABLESPACE do, is not supported."
                 " Use COPY TO STDOUT or lo_get, and the default tablespace", path);
        fail(why);
    }
    errno = EACCES;
    return 1;
}

static int is_open_refused(const char *path, int writes) {
    return writes && strcmp(path, "/dev/null") && is_refused(path);
}

#define REPLACE_OPEN(name) \
    REPLACES int name(const char *path, int flags, ...) { \
        va_list more; \
        va_start(more, flags); \
        mode_t mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(more, mode_t) : 0; \
        va_end(more); \
        return is_open_refused(path, flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) ? -1 : REAL(name)(path, flags, mode); \
    }

#define REPLACE_FOPEN(name) \
    REPLACES FILE *name(const char *path, const char *mode) { \
        return is_open_refused(path, strpbrk(mode, "wa+") != NULL) ? NULL : REAL(name)(path, mode); \
    }

REPLACE_OPEN(open)
REPLACE_FOPEN(fopen)
#ifdef __GLIBC__
REPLACE_OPEN(open64)
REPLACE_FOPEN(fopen64)
#endif

REPLACES int truncate(const char *path, off_t length) { return is_refused(path) ? -1 : REAL(truncate)(path, length); }
REPLACES int chmod(const char *path, mode_t mode) { return is_refused(path) ? -1 : REAL(chmod)(path, mode); }
REPLACES int mkdir(const char *path, mode_t mode) { return is_refused(path) ? -1 : REAL(mkdir)(path, mode); }
REPLACES int rmdir(const char *path) { return is_refused(path) ? -1 : REAL(rmdir)(path); }
REPLACES int unlink(const char *path) { return is_refused(path) ? -1 : REAL(unlink)(path); }
REPLACES int rename(const char *from, const char *to) { return is_refused(from) || is_refused(to) ? -1 : REAL(rename)(from, to); }
REPLACES int link(const char *from, const char *to) { return is_refused(from) || is_refused(to) ? -1 : REAL(link)(from, to); }
REPLACES int symlink(const char *from, const char *to) { return is_refused(from) || is_refused(to) ? -1 : REAL(symlink)(from, to); }
