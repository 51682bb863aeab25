package dev.detsim.fs.jdk;

import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.Inode;
import dev.detsim.fs.model.OpenFlags;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The calls of {@code java.io.File}, as the native methods of UnixFileSystem_md.c answer them. */
final class FileCalls implements DetsimFileCalls {
    // Constants of java.io.FileSystem.
    private static final int EXISTS = 1;
    private static final int REGULAR = 2;
    private static final int DIRECTORY = 4;
    private static final int HIDDEN = 8;
    private static final int SPACE_TOTAL = 0;
    private static final int TYPE = 0170000;
    private static final int NANOS = 1_000_000;
    private final HostDisks disks;
    private final DiskEffects effects;
    private final OpenFiles open;
    private final PathCalls paths;

    FileCalls(HostDisks disks, DiskEffects effects, OpenFiles open, PathCalls paths) {
        this.disks = disks;
        this.effects = effects;
        this.open = open;
        this.paths = paths;
    }

    private @Nullable Inode inode(File file) {
        String path = file.getAbsolutePath();
        return effects.look(path, true).look(path, true).value();
    }

    private long of(File file, ToLongFunction<Inode> what) {
        Inode inode = inode(file);
        return inode == null ? 0 : what.applyAsLong(inode);
    }

    // ---- looking

    @Override
    public int attributes(File file) {
        int hidden = file.getName().startsWith(".") ? HIDDEN : 0;
        return hidden | (int) of(file, inode -> EXISTS | switch (inode.mode() & TYPE) {
            case 0100000 -> REGULAR;
            case 040000 -> DIRECTORY;
            default -> 0;
        });
    }

    @Override
    public boolean checkAccess(File file, int access) {
        String path = file.getAbsolutePath();
        return effects.look(path, true).access(path, access) == 0;
    }

    @Override
    public long lastModified(File file) {
        return of(file, inode -> Math.floorDiv(disks.shown(inode.modified()), NANOS));
    }

    @Override
    public long length(File file) {
        return of(file, Inode::size);
    }

    @Override
    public String @Nullable [] list(File file) {
        String path = file.getAbsolutePath();
        List<String> names =
                effects.open(path, 0) != 0 ? null : effects.listing(disks.current(), path).list(path).value();
        return names == null ? null : names.toArray(String[]::new);
    }

    @Override
    public long space(File file, int which) {
        return of(file, _ -> which == SPACE_TOTAL ? Space.TOTAL : Space.FREE);
    }

    @Override
    public String canonicalize(String path) throws IOException {
        String absolute = new File(path).getAbsolutePath();
        return CanonicalPath.of(effects.look(absolute, true), absolute);
    }

    // ---- changing

    @Override
    public boolean create(String path) throws IOException {
        if (path.isEmpty()) {
            throw new IOException(Errno.message(Errno.ENOENT));
        }
        String absolute = new File(path).getAbsolutePath();
        int flags = OpenFlags.O_RDWR | OpenFlags.O_CREAT | OpenFlags.O_EXCL;
        int fd = absolute.equals("/") ? -Errno.EEXIST : open.open(absolute, flags, 0666);
        if (fd != -Errno.EEXIST) {
            open.close(Failures.check(fd));
        }
        return fd >= 0;
    }

    @Override
    public boolean delete(File file) {
        String path = file.getAbsolutePath();
        return effects.change("remove", path, () -> disks.current().remove(path, disks.now())) == 0;
    }

    @Override
    public boolean mkdir(File file) {
        return paths.mkdir(file.getAbsolutePath(), 0777) == 0;
    }

    @Override
    public boolean rename(File from, File to) {
        return paths.rename(from.getAbsolutePath(), to.getAbsolutePath()) == 0;
    }

    @Override
    public boolean setLastModified(File file, long millis) {
        Inode inode = inode(file);
        return inode != null && paths.utimens(file.getAbsolutePath(), true, inode.accessed(), millis * NANOS) == 0;
    }

    @Override
    public boolean setPermission(File file, int access, boolean enable, boolean ownerOnly) {
        Inode inode = inode(file);
        int bits = ownerOnly ? access << 6 : access << 6 | access << 3 | access;
        return inode != null
                && paths.chmod(file.getAbsolutePath(), enable ? inode.mode() | bits : inode.mode() & ~bits) == 0;
    }
}
