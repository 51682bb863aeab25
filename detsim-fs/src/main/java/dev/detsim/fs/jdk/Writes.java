package dev.detsim.fs.jdk;

import dev.detsim.DiskError;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.OpenFile;
import dev.detsim.fs.model.RegularFile;
import java.nio.ByteBuffer;

/**
 * What {@code write(2)} does to a regular file, and what a broken or full disk makes of it.
 *
 * @param disks   whose faults and quotas it meets
 * @param effects what others see of it
 * @param mapped  who else sees the bytes
 * @param forces  ends writes that sync
 */
record Writes(HostDisks disks, DiskEffects effects, MappedFiles mapped, Forces forces) {
    /** The count, which is less than asked for if the disk is full then, or a negated errno. */
    int write(OpenFile file, RegularFile written, ByteBuffer from, long position) {
        written.complete();
        long at = file.target(position);
        int room = room(file, from.remaining(), at);
        if (room <= 0) {
            return room;
        }
        int start = from.position();
        long before = file.position();
        int n = take(file, written, from, position, room);
        if (n > 0) {
            written.writtenBy(disks.process());
            effects.written(file, from, start, n);
            mapped.changed(file, at, written.size());
            if (file.syncs()) {
                effects.syncing(file);
            }
        }
        int failed = n > 0 && file.syncs() ? forces.sync(file, at, at + n) : 0;
        if (failed != 0) {
            // As new_sync_write: the bytes are in the file, but nothing says so to the caller.
            from.position(start);
            if (position < 0 && file.position() == at + n) {
                file.seek(before);
            }
            return failed;
        }
        return n;
    }

    private int take(OpenFile file, RegularFile written, ByteBuffer from, long position, int length) {
        int start = from.position();
        int limit = from.limit();
        int first = written.isContended() ? disks.drawCut(file.target(position), length) : length;
        from.limit(start + first);
        int n = copy(file, from, position);
        if (n == first && first < length) {
            from.limit(start + length);
            copyRest(file, written, from, position < 0 ? position : position + first);
            n = from.position() - start;
        }
        from.limit(limit);
        return n;
    }

    private int copy(OpenFile file, ByteBuffer from, long position) {
        return position < 0 ? file.write(from, disks.now()) : file.write(from, position, disks.now());
    }

    /** Linux copies page by page: who reads meanwhile sees the first ones, who writes has to wait. A killed process writes no more. */
    private void copyRest(OpenFile file, RegularFile written, ByteBuffer from, long position) {
        written.copying(() -> copy(file, from, position));
        try {
            effects.copying(file);
        } finally {
            written.copying(null);
        }
        if (from.hasRemaining()) {
            copy(file, from, position);
        }
    }

    /** How many of {@code length} bytes the disk will take at a place: a negated errno if none. */
    private int room(OpenFile file, int length, long at) {
        long growth = Math.max(0, at + length - file.inode().size());
        long room = disks.room(growth);
        if (room < growth) {
            disks.faults().hitsQuota();
        }
        if (length <= growth - room) {
            return -Errno.EDQUOT;
        }
        if (disks.faults().strike(DiskError.WRITE, file)) {
            return -Errno.EIO;
        }
        int error = disks.faults().errorOf(growth > 0 ? SystemCall.APPEND : SystemCall.OVERWRITE, file);
        if (error != 0 && error != -Errno.ENOSPC) {
            return error;
        }
        room = growth == 0 ? 0 : Math.min(disks.faults().room(file, room),
                disks.faults().shortWrites.room(file, at, length, error != 0));
        return length <= growth - room ? -Errno.ENOSPC : (int) (length - growth + room);
    }
}
