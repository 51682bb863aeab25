/* The calls that open or change a file by its path. They can change only the server's directory. */
#include "tracer.h"

#include <sys/sysmacros.h>

enum use { UNUSED, READS, CHANGES, CREATES, REMOVES, REPLACES };
/* The indexes of the arguments with the path and with the descriptor that it is relative to. */
enum { NONE = -1 };
struct operand { enum use use; int directory, path; };

static const struct { long call; struct operand operands[2]; } CALLS[] = {
    {SYS_access, {{READS, NONE, 0}}},
    {SYS_faccessat, {{READS, 0, 1}}},
    {SYS_chdir, {{READS, NONE, 0}}},
    {SYS_mkdir, {{CREATES, NONE, 0}}},
    {SYS_mkdirat, {{CREATES, 0, 1}}},
    {SYS_unlink, {{REMOVES, NONE, 0}}},
    {SYS_unlinkat, {{REMOVES, 0, 1}}},
    {SYS_rmdir, {{REMOVES, NONE, 0}}},
    {SYS_rename, {{REMOVES, NONE, 0}, {REPLACES, NONE, 1}}},
    {SYS_renameat, {{REMOVES, 0, 1}, {REPLACES, 2, 3}}},
    {SYS_renameat2, {{REMOVES, 0, 1}, {REPLACES, 2, 3}}},
    {SYS_link, {{CHANGES, NONE, 0}, {REPLACES, NONE, 1}}},
    {SYS_linkat, {{CHANGES, 0, 1}, {REPLACES, 2, 3}}},
    {SYS_symlink, {{CREATES, NONE, 1}, {READS, NONE, 0}}},
    {SYS_symlinkat, {{CREATES, 1, 2}, {READS, NONE, 0}}},
    {SYS_truncate, {{CHANGES, NONE, 0}}},
    {SYS_chmod, {{CHANGES, NONE, 0}}},
    {SYS_fchmod, {{CHANGES, 0, NONE}}},
    {SYS_fchmodat, {{CHANGES, 0, 1}}},
    {SYS_utime, {{CHANGES, NONE, 0}}},
    {SYS_utimes, {{CHANGES, NONE, 0}}},
    {SYS_utimensat, {{CHANGES, 0, 1}}},
};

/* Checks one path of a call, and replaces it in the arguments. A call that could change nothing just gets its error. */
static long prepare(Thread *t, struct operand operand, int slot, Path *path) {
    int directory = operand.directory == NONE ? AT_FDCWD : t->arg[operand.directory];
    long address = operand.path == NONE ? 0 : t->arg[operand.path];
    path->given[0] = 0;
    long error = address ? resolve_argument(t, directory, address, path) : resolve(t, directory, path);
    if (error) return error;
    struct stat file;
    if (operand.use == CREATES && !lstat(path->real, &file)) return -EEXIST;
    if (operand.use == REMOVES && lstat(path->real, &file)) return -errno;
    if (operand.use != READS) require_in_home(t, path, operand.use == CHANGES);
    if (address) t->arg[operand.path] = kernel_path(path, address, slot);
    return 0;
}

static long call_with_paths(Thread *t, const struct operand operands[2]) {
    Path paths[2];
    for (int i = 0; i < 2 && operands[i].use != UNUSED; i++) {
        long error = prepare(t, operands[i], i, &paths[i]);
        if (error) return error;
    }
    long result = execute(t, t->call, t->arg);
    if (!result && operands[0].use == CREATES) note_created(&paths[0]);
    return result;
}

/* /dev/null, /dev/zero, /dev/full, /dev/random and /dev/urandom. */
static bool is_harmless_device(const struct stat *file) {
    return S_ISCHR(file->st_mode) && major(file->st_rdev) == 1 && minor(file->st_rdev) < 10 && 0x3a8 >> minor(file->st_rdev) & 1;
}

/* Such as /dev/stderr, if that is a pipe or the program's output. */
static bool is_nameless(const Path *path) {
    char target[PATH_MAX];
    return !strncmp(path->real, "/proc/", 6) && !read_link(path->real, target) && (target[0] != '/' || !strncmp(target, "/memfd:", 7));
}

/* `arg` has the path, the flags and the mode. */
static long open_file(Thread *t, int directory, const long arg[3]) {
    Path path;
    long error = resolve_argument(t, directory, arg[0], &path);
    if (error) return error;
    struct stat file;
    int flags = arg[1] & ~(O_DIRECT | O_SYNC); /* Not every file system has the first, and nothing needs to reach the real disk. */
    bool exists = !stat(path.real, &file), writes = flags & (O_ACCMODE | O_TRUNC) || !exists;
    if (!exists && !(flags & O_CREAT) && errno == ENOENT) return -ENOENT;
    if (is_nameless(&path)) {
        flags = (flags & ~O_TRUNC) | O_APPEND;
    } else if (exists && !S_ISREG(file.st_mode) && !S_ISDIR(file.st_mode)) {
        if (!is_harmless_device(&file) && !S_ISSOCK(file.st_mode)) unsupported("the device or named pipe [%s]", path.given);
    } else if (writes && (exists || flags & O_CREAT)) {
        if (is_machine_file(&path) && !strstr(path.given, "/run/") && !strstr(path.given, "/etc/")) return -EACCES;
        require_in_home(t, &path, true);
    }
    bool is_unnamed = (flags & O_TMPFILE) == O_TMPFILE;
    if (exists && !is_unnamed && !path.is_redirected && flags == (int) arg[1]) return KERNEL;
    long fd = EXECUTE(t, SYS_openat, directory, kernel_path(&path, arg[0], 0), flags, arg[2]);
    if (is_unnamed) sprintf(path.real, "/proc/%d/fd/%ld", t->tid, fd);
    if (fd >= 0 && (!exists || is_unnamed)) note_created(&path);
    return fd;
}

/* `arg` has the path, the buffer and its size. */
static long put_link(Thread *t, int directory, const long arg[3]) {
    Path path;
    char target[PATH_MAX];
    long error = resolve_argument(t, directory, arg[0], &path) ?: read_link(path.real, target);
    if (error) return error;
    to_virtual(target);
    long length = MIN(strlen(target), (unsigned) arg[2]);
    return put(t, arg[1], target, length) ?: length;
}

static long put_working_directory(Thread *t) {
    Path path = {.given = ""};
    if (resolve(t, AT_FDCWD, &path)) return -ENOENT;
    to_virtual(path.real);
    long length = strlen(path.real) + 1;
    return length > t->arg[1] ? -ERANGE : put(t, t->arg[0], path.real, length) ?: length;
}

/* The program's files already belong to its only user and group. */
static long change_owner(int user, int group) {
    return (user == -1 || user == USER_ID) && (group == -1 || group == USER_ID) ? 0 : -EPERM;
}

/* `arg` has the path, the user and the group. */
static long change_owner_at(Thread *t, int directory, const long arg[3], int flags) {
    if (flags & ~(AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH)) return -EINVAL;
    Path path;
    long error = get_path(t, arg[0], path.given) ?: !path.given[0] && !(flags & AT_EMPTY_PATH) ? -ENOENT : resolve(t, directory, &path);
    if (error) return error;
    if (path.given[0] && fstatat(AT_FDCWD, path.real, &(struct stat){0}, flags)) return -errno;
    return change_owner(arg[1], arg[2]);
}

long file_call(Thread *t) {
    long *arg = t->arg;
    switch (t->call) {
    case SYS_openat: return open_file(t, arg[0], arg + 1);
    case SYS_open: return open_file(t, AT_FDCWD, arg);
    case SYS_creat: return open_file(t, AT_FDCWD, (long[]){arg[0], O_CREAT | O_WRONLY | O_TRUNC, arg[1]});
    case SYS_readlinkat: return put_link(t, arg[0], arg + 1);
    case SYS_readlink: return put_link(t, AT_FDCWD, arg);
    case SYS_getcwd: return put_working_directory(t);
    case SYS_chown: return change_owner_at(t, AT_FDCWD, arg, 0);
    case SYS_lchown: return change_owner_at(t, AT_FDCWD, arg, AT_SYMLINK_NOFOLLOW);
    case SYS_fchownat: return change_owner_at(t, arg[0], arg + 1, arg[4]);
    case SYS_fchown: return stat_open_file(t->process, arg[0], &(struct stat){0}) ?: change_owner(arg[1], arg[2]);
    case SYS_setxattr ... SYS_fremovexattr: return -EOPNOTSUPP;
    }
    for (size_t i = 0; i < COUNT(CALLS); i++) {
        if (CALLS[i].call == t->call) return call_with_paths(t, CALLS[i].operands);
    }
    return UNHANDLED;
}
