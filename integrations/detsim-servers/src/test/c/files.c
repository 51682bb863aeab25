/* File calls that the tracer answers itself, with valid and invalid arguments. */
#include "probe.h"

#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/statfs.h>
#include <sys/uio.h>

enum { CLOSED = 99 };

void owners(void) {
    int file = creat("file", 0600), directory = open(".", O_PATH);
    SHOW(symlink("missing", "dangling"));
    const char *paths[] = {"file", "missing", "dangling", "file/below", ""};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        SHOW(chown(paths[i], getuid(), getgid()));
        SHOW(lchown(paths[i], -1, -1));
        SHOW(fchownat(directory, paths[i], -1, -1, AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW));
        SHOW(fchownat(CLOSED, paths[i], -1, -1, 0));
    }
    SHOW(fchownat(directory, "file", -1, -1, AT_REMOVEDIR));
    SHOW(fchown(file, getuid(), -1));
    SHOW(fchown(directory, -1, -1));
    SHOW(fchown(CLOSED, -1, -1));
}

void descriptors(void) {
    int pair[2];
    SHOW(pipe(pair));
    int all[] = {open("file", O_CREAT | O_RDWR, 0600), open(".", O_RDONLY), open("file", O_PATH), open("/dev/urandom", O_RDONLY),
        open("/dev/urandom", O_WRONLY), pair[0], socket(AF_INET, SOCK_STREAM, 0), CLOSED};
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        SHOW(fsync(all[i]));
        SHOW(fdatasync(all[i]));
        SHOW(sync_file_range(all[i], 0, 0, SYNC_FILE_RANGE_WRITE));
        SHOW(sync_file_range(all[i], -1, 0, 0));
        SHOW(fstatfs(all[i], &(struct statfs){0}));
        SHOW(pread(all[i], bytes, 8, -1));
        SHOW(preadv(all[i], (struct iovec[]){{bytes, 3}, {bytes, 4}}, 2, 0));
    }
    SHOW(syncfs(pair[0]));
    SHOW(syncfs(CLOSED));
    char *page = mmap(NULL, 4096, PROT_READ, MAP_SHARED, all[0], 0);
    SHOW(msync(page, 4096, MS_SYNC));
    SHOW(msync(page, 4096, MS_SYNC | MS_ASYNC));
    SHOW(msync(page + 1, 1, MS_SYNC));
    SHOW(munmap(page, 4096) ?: msync(page, 4096, MS_SYNC));
}

/* Prints one line for each way to read a random device. */
void random_bytes(void) {
    long words[4] = {0};
    int device = open("/dev/urandom", O_RDONLY);
    long length = pread(device, words, 8, 5) + preadv(dup(device), &(struct iovec){words + 1, 8}, 1, 0)
        + preadv2(device, &(struct iovec){words + 2, 8}, 1, 0, 0) + pread(open("/dev/random", O_RDONLY), words + 3, 8, 0);
    for (long i = 0; i < length / 8; i++) printf("%lx\n", words[i]);
}

void sends_random_bytes(void) {
    SHOW(sendfile(creat("file", 0600), open("/dev/urandom", O_RDONLY), NULL, 8));
}
