package dev.detsim.fs.model;

/**
 * One {@code open(2)}, with its checks in the order of Linux's {@code do_open}.
 *
 * @param disk  where
 * @param flags see {@link OpenFlags}
 * @param mode  the permissions of a new file, before the mask
 * @param now   the time
 */
record Opening(Disk disk, int flags, int mode, long now) {
    Opened open(Place place) {
        int refused = refusal(place);
        Inode inode = place.inode();
        return refused != 0 ? Opened.failed(refused) : inode == null ? create(place) : existing(inode, place.name());
    }

    /** Returns the negated errno of the first check that fails, or 0. */
    int refusal(Place place) {
        if (place.error() != 0) {
            return place.error();
        }
        Inode inode = place.inode();
        if (inode != null) {
            return OpenFlags.exclusive(flags) ? -Errno.EEXIST : refusal(inode);
        }
        if (!OpenFlags.has(flags, OpenFlags.O_CREAT)) {
            return -Errno.ENOENT;
        }
        return place.trailing() ? -Errno.EISDIR : Credentials.mayChange(place.parent());
    }

    private Opened create(Place place) {
        RegularFile file = new RegularFile(disk.number(), Credentials.masked(mode), now, disk.store);
        disk.apply(new Change.Enter(place, file), now);
        return new Opened(0, new OpenFile(disk, file, flags, place.name()), true);
    }

    private Opened existing(Inode inode, String name) {
        if (OpenFlags.has(flags, OpenFlags.O_TRUNC) && inode instanceof RegularFile file) {
            disk.apply(new Change.Truncate(file, 0), now);
        }
        return new Opened(0, new OpenFile(disk, inode, flags, name), false);
    }

    private int refusal(Inode inode) {
        boolean change = OpenFlags.writes(flags) || OpenFlags.has(flags, OpenFlags.O_TRUNC);
        if (inode instanceof SymbolicLink) {
            return -Errno.ELOOP;
        }
        if (inode instanceof Directory && (change || OpenFlags.has(flags, OpenFlags.O_CREAT))) {
            return -Errno.EISDIR;
        }
        int wanted = (OpenFlags.reads(flags) ? Credentials.READ : 0) | (change ? Credentials.WRITE : 0);
        return Credentials.permit(inode, wanted) ? 0 : -Errno.EACCES;
    }
}
