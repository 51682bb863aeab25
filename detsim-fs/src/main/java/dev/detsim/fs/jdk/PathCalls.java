package dev.detsim.fs.jdk;

import dev.detsim.core.driver.Owner;
import dev.detsim.fs.model.Descriptors;
import dev.detsim.fs.model.Disk;
import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.Found;
import dev.detsim.fs.model.Inode;
import dev.detsim.fs.model.OpenFile;
import dev.detsim.fs.model.RegularFile;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The system calls under {@code java.nio.file}. */
final class PathCalls implements DetsimPathCalls {
    private static final int COPY = 1 << 16;
    private final HostDisks disks;
    private final DiskEffects effects;
    private final OpenFiles files;
    private final WatchCalls watches;
    private final Descriptors<OpenBy<Iterator<String>>> streams = new Descriptors<>(1, Integer.MAX_VALUE - 1);

    PathCalls(HostDisks disks, DiskEffects effects, OpenFiles files, WatchCalls watches) {
        this.disks = disks;
        this.effects = effects;
        this.files = files;
        this.watches = watches;
    }

    void processEnded(Owner process) {
        streams.removeIf(open -> open.process() == process);
    }

    private Disk disk() {
        return disks.current();
    }

    // ---- descriptors

    @Override
    public int open(String path, int flags, int mode) {
        return files.open(path, flags, mode);
    }

    @Override
    public void close(int fd) {
        if (watches.has(fd)) {
            watches.close(fd);
        } else {
            files.close(fd);
        }
    }

    @Override
    public int dup(int fd) {
        return files.dup(fd);
    }

    @Override
    public String path(int fd) {
        OpenFile file = files.get(fd);
        return file == null ? "/" : file.inode().path();
    }

    @Override
    public int fstat(int fd, DetsimStat into) {
        OpenFile file = files.get(fd);
        return file == null ? -Errno.EBADF : fill(into, file.inode());
    }

    @Override
    public int fchmod(int fd, int mode) {
        return change(fd, "chmod", inode -> disk().chmod(inode, mode, disks.now()));
    }

    @Override
    public int fchown(int fd, int user, int group) {
        return change(fd, "chown", inode -> disk().chown(inode, user, group, disks.now()));
    }

    @Override
    public int futimens(int fd, long accessed, long modified) {
        return change(fd, "utimens", inode -> disk().utimens(inode, accessed, modified, disks.now()));
    }

    @Override
    public byte @Nullable [] fgetxattr(int fd, String name) {
        OpenFile file = files.get(fd);
        return file == null ? null : file.inode().extended().get(name);
    }

    @Override
    public int fsetxattr(int fd, String name, byte @Nullable [] value) {
        return change(fd, "setxattr", inode -> inode.extend(name, value, disks.now()));
    }

    @Override
    public String flistxattr(int fd) {
        OpenFile file = files.get(fd);
        return file == null ? ""
                : file.inode().extended().keySet().stream().map(name -> name + '\0').collect(Collectors.joining());
    }

    private int change(int fd, String call, ToIntFunction<Inode> change) {
        OpenFile file = files.get(fd);
        return file == null ? -Errno.EBADF
                : effects.changeAttributes(call, file, () -> change.applyAsInt(file.inode()));
    }

    @Override
    public int copy(int from, int to) {
        ByteBuffer buffer = ByteBuffer.allocate(COPY);
        int n = files.read(from, buffer, -1);
        while (n > 0) {
            buffer.flip();
            while (buffer.hasRemaining()) {
                int written = files.write(to, buffer, -1);
                if (written < 0) {
                    return written;
                }
            }
            n = files.read(from, buffer.clear(), -1);
        }
        return n;
    }

    // ---- looking

    @Override
    public long usedPages(String path) {
        if (!(effects.look(path, false).look(path, false).value() instanceof RegularFile file)) {
            return 0;
        }
        files.mapped().settle(file);
        return file.usedPages();
    }

    @Override
    public int stat(String path, boolean follow, DetsimStat into) {
        Found<Inode> found = effects.look(path, follow).look(path, follow);
        Inode inode = found.value();
        return inode == null ? found.error() : fill(into, inode);
    }

    private int fill(DetsimStat into, Inode inode) {
        into.mode = inode.mode();
        into.inode = inode.number();
        into.device = disks.device(inode);
        into.links = inode.links();
        into.owner = inode.user();
        into.group = inode.group();
        into.size = inode.size();
        into.accessed = disks.shown(inode.accessed());
        into.modified = disks.shown(inode.modified());
        into.changed = disks.shown(inode.changed());
        into.born = inode.born();
        return 0;
    }

    @Override
    public int access(String path, int mode) {
        return effects.look(path, true).access(path, mode);
    }

    @Override
    public int readlink(String path, String[] into) {
        return into(effects.look(path, false).readlink(path), into);
    }

    @Override
    public int realpath(String path, String[] into) {
        return into(effects.look(path, true).realpath(path), into);
    }

    private static int into(Found<String> found, @Nullable String[] into) {
        into[0] = found.value();
        return found.error();
    }

    @Override
    public int statvfs(String path, long[] into) {
        Found<Inode> found = disk().look(path, true);
        into[0] = Space.BLOCK;
        into[1] = Space.TOTAL / Space.BLOCK;
        into[2] = Space.FREE / Space.BLOCK;
        into[3] = Space.FREE / Space.BLOCK;
        return found.error();
    }

    @Override
    public String message(int errno) {
        return Errno.message(errno);
    }

    // ---- directory streams

    @Override
    public int opendir(String path) {
        int error = effects.open(path, 0);
        if (error != 0) {
            return error;
        }
        Disk disk = effects.listing(disks.current(), path);
        return disks.process().files().hasRoom() ? stream(disk.list(path), path) : -Errno.EMFILE;
    }

    private int stream(Found<List<String>> found, String path) {
        List<String> names = found.value();
        if (names == null) {
            return found.error();
        }
        int handle = streams.add(OpenBy.open(names.iterator(), disks.process(), _ -> path));
        disks.faults().opened(List.of(handle), null);
        return handle;
    }

    @Override
    public int fdopendir(int fd) {
        OpenFile file = files.get(fd);
        if (file == null) {
            return -Errno.EBADF;
        }
        effects.reading(file);
        Found<List<String>> found = disk().list(file.inode());
        if (found.value() != null) {
            files.close(fd); // First, so that the stream takes over the descriptor.
        }
        return stream(found, file.inode().path());
    }

    @Override
    public @Nullable String readdir(int handle) {
        OpenBy<Iterator<String>> open = streams.get(handle);
        return open != null && open.what().hasNext() ? open.what().next() : null;
    }

    @Override
    public void closedir(int handle) {
        OpenBy<Iterator<String>> closed = streams.remove(handle);
        if (closed != null) {
            closed.close();
            disks.faults().closed(List.of(handle));
        }
    }

    // ---- changing the tree

    @Override
    public int mkdir(String path, int mode) {
        return effects.change("mkdir", path, () -> disk().mkdir(path, mode, disks.now()));
    }

    @Override
    public int rmdir(String path) {
        return effects.change("rmdir", path, () -> disk().rmdir(path, disks.now()));
    }

    @Override
    public int unlink(String path) {
        return effects.change("unlink", path, () -> disk().unlink(path, disks.now()));
    }

    @Override
    public int rename(String from, String to) {
        return effects.change("rename", from, to, () -> disk().rename(from, to, disks.now()));
    }

    @Override
    public int link(String existing, String path) {
        return effects.change("link", existing, path, () -> disk().link(existing, path, disks.now()));
    }

    @Override
    public int symlink(String target, String path) {
        return effects.change("symlink", target, path, () -> disk().symlink(target, path, disks.now()));
    }

    @Override
    public int chmod(String path, int mode) {
        return change(path, true, "chmod", inode -> disk().chmod(inode, mode, disks.now()));
    }

    @Override
    public int chown(String path, boolean follow, int user, int group) {
        return change(path, follow, "chown", inode -> disk().chown(inode, user, group, disks.now()));
    }

    @Override
    public int utimens(String path, boolean follow, long accessed, long modified) {
        return change(path, follow, "utimens", inode -> disk().utimens(inode, accessed, modified, disks.now()));
    }

    private int change(String path, boolean follow, String call, ToIntFunction<Inode> change) {
        return effects.changeAttributes(call, path, () -> {
            Found<Inode> found = disk().look(path, follow);
            Inode inode = found.value();
            return inode == null ? found.error() : change.applyAsInt(inode);
        });
    }
}
