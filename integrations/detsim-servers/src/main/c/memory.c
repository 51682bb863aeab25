/* Access to the program's memory, and the tracer's own allocations. */
#include "tracer.h"

#include <sys/uio.h>

void *resize(void *block, size_t size) {
    block = realloc(block, size ? size : 1);
    checked(block ? 0 : -1, "realloc");
    return block;
}

void *allocate(size_t size) {
    return memset(resize(NULL, size), 0, size);
}

/* Returns whether all bytes could be read. The others are zero. */
bool get(Thread *t, long address, void *bytes, size_t length) {
    memset(bytes, 0, length);
    if (!address) return false;
    ssize_t count = process_vm_readv(t->tid, &(struct iovec){bytes, length}, 1, &(struct iovec){(void *) address, length}, 1, 0);
    if (count < 0 && errno != EFAULT) checked(count, "process_vm_readv");
    return (size_t) count == length;
}

/* Returns 0 or -EFAULT. A null address stands for a result that the program does not want. */
long put(Thread *t, long address, const void *bytes, size_t length) {
    if (!address || !length) return 0;
    ssize_t count = process_vm_writev(t->tid, &(struct iovec){(void *) bytes, length}, 1, &(struct iovec){(void *) address, length}, 1, 0);
    if (count < 0 && errno != EFAULT) checked(count, "process_vm_writev");
    return (size_t) count == length ? 0 : -EFAULT;
}

long get_path(Thread *t, long address, char path[PATH_MAX]) {
    for (size_t length = 0; length < PATH_MAX;) {
        size_t part = MIN(PAGE_SIZE - (address + length) % PAGE_SIZE, PATH_MAX - length);
        if (!get(t, address + length, path + length, part)) return -EFAULT;
        if (memchr(path + length, 0, part)) return 0;
        length += part;
    }
    return -ENAMETOOLONG;
}
