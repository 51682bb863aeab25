/* File attributes and directory listings, without the real times, inode numbers and order. */
#include "tracer.h"

#include <dirent.h>
#include <linux/magic.h>
#include <search.h>
#include <stddef.h>
#include <sys/statfs.h>

#define BLOCK_BYTES 4096
/* The time of each file outside the server's directory: the start of the year 2000. */
#define INSTALLATION_TIME 946684800

struct inode { dev_t device; ino_t real, number; };

static int compare_inodes(const void *one, const void *other) {
    return memcmp(one, other, offsetof(struct inode, number));
}

/* Files are numbered as the program sees them. Whether a new file reuses a real number depends on other processes. */
static ino_t number_of(const struct stat *file, bool is_new) {
    static void *known;
    static ino_t last = 1;
    struct inode *key = allocate(sizeof *key);
    *key = (struct inode){file->st_dev, file->st_ino, 0};
    struct inode *found = *(struct inode **) tsearch(key, &known, compare_inodes);
    if (found == key || is_new) found->number = ++last;
    if (found != key) free(key);
    return found->number;
}

void note_created(const Path *path) {
    struct stat file;
    if (!fstatat(AT_FDCWD, path->real, &file, strncmp(path->real, "/proc/", 6) ? AT_SYMLINK_NOFOLLOW : 0)) number_of(&file, true);
}

/*
 * A changed file gets the virtual time at which the program first looks at it. That time is stored in the real file, in whole seconds,
 * so it survives a restart. The next change replaces it by a real time, which has nanoseconds.
 */
static time_t time_of(const Path *path, const struct stat *file) {
    if (!file->st_nlink || S_ISLNK(file->st_mode) || !is_in_home(path->real)) return INSTALLATION_TIME;
    if (!file->st_mtim.tv_nsec) return file->st_mtime;
    struct timespec now = {.tv_sec = (PAGE->now + PAGE->wall_offset) / SECOND};
    utimensat(AT_FDCWD, path->real, (struct timespec[]){now, now}, 0);
    return now.tv_sec;
}

/* `arg` has the path, the buffer and the flags. */
static long put_status(Thread *t, int fd, const long arg[3]) {
    Path path;
    struct stat file;
    path.given[0] = 0;
    long error = (arg[0] ? get_path(t, arg[0], path.given) : 0) ?: resolve(t, fd, &path);
    if (error) return error;
    if (!path.given[0] && !(arg[2] & AT_EMPTY_PATH)) return -ENOENT;
    if (!path.given[0] && fd != AT_FDCWD) {
        int copy = borrow(t->process, fd);
        checked(fstat(copy, &file), "fstat");
        close(copy);
    } else if (fstatat(AT_FDCWD, path.real, &file, arg[2] & AT_SYMLINK_NOFOLLOW)) {
        return -errno;
    }
    off_t size = S_ISDIR(file.st_mode) || S_ISLNK(file.st_mode) ? BLOCK_BYTES : file.st_size;
    struct timespec time = {.tv_sec = time_of(&path, &file)};
    return PUT(t, arg[1], (struct stat){.st_dev = 1, .st_ino = number_of(&file, false), .st_nlink = S_ISDIR(file.st_mode) ? 1 : file.st_nlink,
        .st_mode = file.st_mode, .st_uid = USER_ID, .st_gid = USER_ID, .st_rdev = file.st_rdev, .st_size = size, .st_blksize = BLOCK_BYTES,
        .st_blocks = (size + BLOCK_BYTES - 1) / BLOCK_BYTES * (BLOCK_BYTES / 512), .st_atim = time, .st_mtim = time, .st_ctim = time});
}

/* The offset of an open directory is an index into this list, which has the last name that each call has returned. */
static char **cursors;
static off_t cursor_count;

/* Returns the entry's length, which is 0 if the file is gone, or -1 if there is no room for it. */
static long put_entry(Thread *t, int directory, const char *name, long used) {
    struct stat file;
    struct dirent64 entry;
    if (fstatat(directory, name, &file, AT_SYMLINK_NOFOLLOW)) return 0;
    memset(&entry, 0, sizeof entry);
    entry.d_reclen = (offsetof(struct dirent64, d_name) + strlen(name) + 8) & ~7;
    if (used + entry.d_reclen > (unsigned) t->arg[2]) return -1;
    entry.d_ino = number_of(&file, false);
    entry.d_type = IFTODT(file.st_mode);
    strcpy(entry.d_name, name);
    put(t, t->arg[1] + used, &entry, entry.d_reclen);
    return entry.d_reclen;
}

static long put_entries(Thread *t, int directory) {
    struct dirent **entries;
    int count = scandirat(directory, ".", &entries, NULL, alphasort);
    if (count < 0) return -errno;
    off_t cursor = lseek(directory, 0, SEEK_CUR);
    const char *last = cursor > 0 && cursor <= cursor_count ? cursors[cursor - 1] : "";
    long used = 0, length = 0;
    for (int i = 0; i < count; i++) {
        if (strcmp(entries[i]->d_name, last) <= 0) continue;
        if ((length = put_entry(t, directory, entries[i]->d_name, used)) < 0) break;
        used += length;
        last = entries[i]->d_name;
    }
    if (used) {
        cursors = resize(cursors, ++cursor_count * sizeof *cursors);
        cursors[cursor_count - 1] = strcpy(allocate(strlen(last) + 1), last);
        checked(lseek(directory, cursor_count, SEEK_SET), "seeking in a directory");
    }
    while (count) free(entries[--count]);
    free(entries);
    return !used && length < 0 ? -EINVAL : used;
}

static long list_directory(Thread *t) {
    int copy = borrow(t->process, t->arg[0]);
    long result = put_entries(t, copy);
    close(copy);
    return result;
}

/* 64 GB, half of it free. */
static long put_file_system(Thread *t) {
    enum { FLAGS_ARE_VALID = 0x20 };
    Path path = {.given = ""};
    long error = t->call == SYS_fstatfs ? resolve(t, t->arg[0], &path)
                                        : resolve_argument(t, AT_FDCWD, t->arg[0], &path) ?: access(path.real, F_OK) ? -errno : 0;
    return error ?: PUT(t, t->arg[1], (struct statfs){.f_type = EXT4_SUPER_MAGIC, .f_bsize = BLOCK_BYTES, .f_frsize = BLOCK_BYTES,
        .f_blocks = 1 << 24, .f_bfree = 1 << 23, .f_bavail = 1 << 23, .f_files = 1 << 22, .f_ffree = 1 << 21, .f_namelen = NAME_MAX,
        .f_flags = FLAGS_ARE_VALID});
}

long metadata_call(Thread *t) {
    long *arg = t->arg;
    switch (t->call) {
    case SYS_newfstatat: return put_status(t, arg[0], arg + 1);
    case SYS_fstat: return put_status(t, arg[0], (long[]){0, arg[1], AT_EMPTY_PATH});
    case SYS_stat: return put_status(t, AT_FDCWD, (long[]){arg[0], arg[1], 0});
    case SYS_lstat: return put_status(t, AT_FDCWD, (long[]){arg[0], arg[1], AT_SYMLINK_NOFOLLOW});
    case SYS_getdents64: return list_directory(t);
    case SYS_statfs: case SYS_fstatfs: return put_file_system(t);
    default: return UNHANDLED;
    }
}
