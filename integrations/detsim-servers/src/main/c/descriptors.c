/* The calls that control an open file: fcntl, flock, ioctl and fallocate. */
#include "tracer.h"

#include <linux/falloc.h>
#include <sys/file.h>
#include <sys/ioctl.h>

#define LOCK_RETRY_NANOS MILLISECOND

/* Takes the result of an attempt that did not wait. */
static long retry_if_locked(Thread *t, long result) {
    if (result != -EAGAIN && result != -EACCES) return result;
    rewind_call(t);
    suspend(t, LOCK_RETRY_NANOS);
    return RESUMED;
}

static long find_lock(Thread *t) {
    long result = execute(t, t->call, t->arg);
    struct flock lock = GET(t, t->arg[2], struct flock);
    EACH(process, processes) {
        if (!process->is_dead && process->pid == lock.l_pid && lock.l_type != F_UNLCK) lock.l_pid = process->id;
    }
    return result ?: put(t, t->arg[2], &lock, sizeof lock);
}

static long set_owner(Thread *t) {
    Thread *owner = thread_with_id(t->arg[2]);
    if (!owner && (int) t->arg[2]) return -ESRCH;
    has_io_signals = true;
    return EXECUTE(t, SYS_fcntl, t->arg[0], F_SETOWN, owner ? owner->process->pid : 0);
}

static long control_file(Thread *t) {
    long *arg = t->arg;
    switch ((int) arg[1]) {
    case F_DUPFD: case F_DUPFD_CLOEXEC: case F_GETFD: case F_SETFD: case F_GETFL: case F_SETLK: case F_OFD_SETLK: case F_GETPIPE_SZ:
    case F_SETPIPE_SZ: case F_ADD_SEALS: case F_GET_SEALS:
        return KERNEL;
    case F_SETFL: return arg[2] & O_DIRECT ? EXECUTE(t, SYS_fcntl, arg[0], F_SETFL, arg[2] & ~O_DIRECT) : KERNEL;
    case F_SETOWN: return set_owner(t);
    case F_GETLK: case F_OFD_GETLK: return find_lock(t);
    case F_SETLKW: return retry_if_locked(t, EXECUTE(t, SYS_fcntl, arg[0], F_SETLK, arg[2]));
    case F_OFD_SETLKW: return retry_if_locked(t, EXECUTE(t, SYS_fcntl, arg[0], F_OFD_SETLK, arg[2]));
    default: unsupported("the system call [fcntl] with the command [%d]", (int) arg[1]);
    }
}

/* The program has no terminal, block device or network card, and its file system has no requests of its own. */
static long control_device(unsigned request) {
    enum { TERMINAL = 'T', NETWORK_CARD = 0x89, BLOCK_DEVICE = 0x12, FILE_SYSTEM = 'f', CLONING = 0x94, ENTROPY_POOL = 'R' };
    if (request == FIONBIO || request == FIONREAD || request == FIOCLEX || request == FIONCLEX || request == FIOASYNC) return KERNEL;
    switch (_IOC_TYPE(request)) {
    case TERMINAL: case NETWORK_CARD: case BLOCK_DEVICE: case FILE_SYSTEM: case CLONING: case ENTROPY_POOL: return -ENOTTY;
    default: unsupported("the system call [ioctl] with the request [%#x]", request);
    }
}

/* Only the modes that all common file systems have. A signal could cut the call short, so it must not meet a probe. */
static long allocate_space(Thread *t) {
    return (int) t->arg[1] & ~(FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE) ? -EOPNOTSUPP : execute(t, t->call, t->arg);
}

long descriptor_call(Thread *t) {
    switch (t->call) {
    case SYS_fcntl: return control_file(t);
    case SYS_flock: return t->arg[1] & LOCK_NB ? KERNEL : retry_if_locked(t, EXECUTE(t, SYS_flock, t->arg[0], t->arg[1] | LOCK_NB));
    case SYS_ioctl: return control_device(t->arg[1]);
    case SYS_fallocate: return allocate_space(t);
    default: return UNHANDLED;
    }
}
