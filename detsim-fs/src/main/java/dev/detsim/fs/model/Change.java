package dev.detsim.fs.model;

import java.nio.ByteBuffer;

/**
 * One change of a disk, after all checks of the call that makes it. There is no other way to change a disk than
 * {@link Disk#apply}, and what a call does in one step is one change.
 */
sealed interface Change {
    /** Makes the change, the {@code number}-th of its disk: 0, or what the system call gives. */
    int make(long number, long now);

    /** A change of names. */
    sealed interface OfNames extends Change {
        /** Takes back a change that was lost, as far as later ones have left something to take back. */
        void undo(Names names);
    }

    /** A change of the bytes or the length of a regular file. */
    sealed interface OfBytes extends Change {
        /** The file. */
        RegularFile file();
    }

    /**
     * Bytes of a regular file.
     *
     * @param file     the file
     * @param position where the first one goes
     * @param from     the bytes; all are taken
     */
    record Write(RegularFile file, long position, ByteBuffer from) implements OfBytes {
        /** The count of written bytes, or a negated errno. */
        @Override
        public int make(long number, long now) {
            int n = file.unsynced().write(number, position, from);
            if (n > 0) {
                file.touched(now);
                file.happened(Inotify.MODIFY);
            }
            return n;
        }
    }

    /**
     * Bytes that were stored into a mapped file, of which inotify does not tell.
     *
     * @param file     the file
     * @param position where the first one goes
     * @param from     the bytes; all are taken
     */
    record Store(RegularFile file, long position, ByteBuffer from) implements OfBytes {
        /** The count of written bytes, or a negated errno. */
        @Override
        public int make(long number, long now) {
            int n = file.unsynced().write(number, position, from);
            if (n > 0) {
                file.touched(now);
            }
            return n;
        }
    }

    /**
     * A new length of a regular file.
     *
     * @param file the file
     * @param size the length, which may be greater than before
     */
    record Truncate(RegularFile file, long size) implements OfBytes {
        @Override
        public int make(long number, long now) {
            file.unsynced().truncate(number, size);
            file.touched(now);
            file.happened(Inotify.MODIFY);
            return 0;
        }
    }

    /**
     * A name for something new, or one more for something that has a name.
     *
     * @param at    the name, which is free
     * @param inode what it will stand for
     */
    record Enter(Place at, Inode inode) implements OfNames {
        @Override
        public int make(long number, long now) {
            if (inode.directory() != null) {
                inode.linked(now);
            }
            at.parent().put(at.name(), inode, now);
            inode.happened(Inotify.CREATE);
            return 0;
        }

        @Override
        public void undo(Names names) {
            names.take(at, inode);
        }
    }

    /**
     * The end of a name.
     *
     * @param at    the name
     * @param inode what it stands for
     */
    record Remove(Place at, Inode inode) implements OfNames {
        @Override
        public int make(long number, long now) {
            at.parent().remove(at.name(), now);
            inode.unlinked(now);
            at.parent().happened(Inotify.DELETE, at.name());
            if (inode instanceof Directory directory) {
                directory.gone();
            }
            return 0;
        }

        @Override
        public void undo(Names names) {
            names.giveBack(at, inode);
        }
    }

    /**
     * Another name for something, in place of what had that name.
     *
     * @param from  the old name
     * @param moved what it stands for
     * @param to    the new name
     */
    record Rename(Place from, Inode moved, Place to) implements OfNames {
        @Override
        public int make(long number, long now) {
            Inode replaced = to.inode();
            if (replaced != null) {
                to.parent().remove(to.name(), now);
                replaced.unlinked(now);
            }
            from.parent().remove(from.name(), now);
            to.parent().put(to.name(), moved, now);
            moved.renamed(now);
            from.parent().happened(Inotify.MOVED_FROM, from.name());
            to.parent().happened(Inotify.MOVED_TO, to.name());
            return 0;
        }

        @Override
        public void undo(Names names) {
            if (names.take(to, moved) && to.inode() != null) {
                names.giveBack(to, to.inode());
            }
            names.giveBack(from, moved);
        }
    }

    /**
     * Permissions and times.
     *
     * @param inode       what has them
     * @param permissions the last 12 bits of the mode
     * @param accessed    time of the last access
     * @param modified    time of the last change of the content
     */
    record SetAttributes(Inode inode, int permissions, long accessed, long modified) implements Change {
        @Override
        public int make(long number, long now) {
            inode.set(permissions, accessed, modified, now);
            inode.happened(Inotify.ATTRIB);
            return 0;
        }
    }
}
