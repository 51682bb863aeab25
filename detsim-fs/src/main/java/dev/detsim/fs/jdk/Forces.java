package dev.detsim.fs.jdk;

import dev.detsim.DiskError;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.OpenFile;
import dev.detsim.fs.model.RegularFile;

/**
 * The calls that make something durable: {@code fsync(2)}, {@code msync(2)}, and writes that end with one.
 *
 * @param disks   whose faults they meet
 * @param effects what others see of them
 * @param mapped  what was stored in memory
 */
record Forces(HostDisks disks, DiskEffects effects, MappedFiles mapped) {
    /** All of a file, or the names in a directory: 0 or a negated errno. */
    int sync(OpenFile file) {
        return sync(file, 0, Long.MAX_VALUE);
    }

    /** The bytes from {@code from} on, and before {@code to}. */
    int sync(OpenFile file, long from, long to) {
        effects.force(file);
        mapped.settle(file.inode());
        boolean fails = disks.faults().errorOf(SystemCall.FSYNC, file) != 0;
        int refused = file.inode() instanceof RegularFile ? force(file, from, to, fails)
                : fails ? -Errno.EIO : file.sync(from, to);
        if (refused == 0) {
            effects.synced(file);
        }
        return refused;
    }

    /** A disk that lies says 0. */
    private int force(OpenFile file, long from, long to, boolean fails) {
        if (disks.faults().strike(DiskError.FORCE, file) || fails) {
            file.failBytes(from, to);
        }
        if (file.hearsOfFailure()) {
            return -Errno.EIO;
        }
        if (disks.faults().strike(DiskError.LOST_WRITE, file)) {
            file.loseBytes(from, to);
        } else if (disks.faults().strike(DiskError.MISDIRECTED_WRITE, file)) {
            file.misdirectPage(from, to, disks.faults()::drawPlace);
        }
        return file.sync(from, to);
    }
}
