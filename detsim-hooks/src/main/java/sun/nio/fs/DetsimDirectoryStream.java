package sun.nio.fs;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.ClosedDirectoryStreamException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The entries of an open directory, and calls relative to it, which find it wherever it is moved. It takes the locks that
 * {@code UnixDirectoryStream} takes.
 */
final class DetsimDirectoryStream implements SecureDirectoryStream<Path> {
    /** The directory, as the caller has named it: entries are resolved against that. */
    private final Path name;
    private final int handle;
    /** The open directory; -1 for a stream that is only listed. */
    private final int directory;
    private final DirectoryStream.@Nullable Filter<? super Path> filter;
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true);
    private volatile boolean isClosed;
    private @Nullable Entries entries;

    private DetsimDirectoryStream(Path name, int handle, int directory,
            DirectoryStream.@Nullable Filter<? super Path> filter) {
        this.name = name;
        this.handle = handle;
        this.directory = directory;
        this.filter = filter;
    }

    // ---- opening and closing

    /** Only to be listed. */
    static DetsimDirectoryStream open(DetsimPath directory) throws IOException {
        try {
            return new DetsimDirectoryStream(directory,
                    DetsimDisk.check(DetsimDisk.calls().opendir(directory.absolute())), -1, null);
        } catch (DetsimDiskException e) {
            throw e.of(directory);
        }
    }

    /** What {@code Files.newDirectoryStream} returns. */
    static DetsimDirectoryStream open(Path name, DirectoryStream.Filter<? super Path> filter) throws IOException {
        return open(name, DetsimPath.of(name).absolute(), DetsimDisk.O_RDONLY, filter, name);
    }

    private static DetsimDirectoryStream open(Path name, String path, int flags,
            DirectoryStream.@Nullable Filter<? super Path> filter, Path told) throws IOException {
        int first = -1;
        int second = -1;
        try {
            first = DetsimDisk.check(DetsimDisk.calls().open(path, flags, 0));
            second = DetsimDisk.check(DetsimDisk.calls().dup(first));
            return new DetsimDirectoryStream(name, DetsimDisk.check(DetsimDisk.calls().fdopendir(first)), second,
                    filter);
        } catch (DetsimDiskException e) {
            DetsimDisk.close(first);
            DetsimDisk.close(second);
            throw e.errno == DetsimDiskException.ENOTDIR ? new NotDirectoryException(told.toString()) : e.of(told);
        }
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            if (!isClosed) {
                isClosed = true;
                DetsimDisk.calls().closedir(handle);
                DetsimDisk.close(directory);
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    // ---- entries

    @Override
    public Iterator<Path> iterator() {
        if (isClosed) {
            throw new IllegalStateException("Directory stream is closed");
        }
        synchronized (this) {
            if (entries != null) {
                throw new IllegalStateException("Iterator already obtained");
            }
            entries = new Entries();
            return entries;
        }
    }

    private final class Entries implements Iterator<Path> {
        private boolean isAtEnd;
        private @Nullable Path next;

        private @Nullable Path read() {
            for (String entry = readName(); entry != null; entry = readName()) {
                Path path = name.resolve(entry);
                try {
                    if (filter == null || filter.accept(path)) {
                        return path;
                    }
                } catch (IOException e) {
                    throw new DirectoryIteratorException(e);
                }
            }
            isAtEnd = true;
            return null;
        }

        private @Nullable String readName() {
            lock.readLock().lock();
            try {
                return isClosed ? null : DetsimDisk.calls().readdir(handle);
            } finally {
                lock.readLock().unlock();
            }
        }

        @Override
        public synchronized boolean hasNext() {
            if (next == null && !isAtEnd) {
                next = read();
            }
            return next != null;
        }

        @Override
        public synchronized Path next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            Path result = Objects.requireNonNull(next);
            next = null;
            return result;
        }
    }

    // ---- relative to the directory

    /** A call on an entry. */
    private interface Use<T> {
        T of(DetsimPath path) throws IOException, DetsimDiskException;
    }

    private <T> T use(Path entry, Use<T> use) throws IOException {
        Objects.requireNonNull(entry);
        lock.readLock().lock();
        try {
            if (isClosed) {
                throw new ClosedDirectoryStreamException();
            }
            return use.of(at(entry));
        } catch (DetsimDiskException e) {
            throw e.of(entry);
        } finally {
            lock.readLock().unlock();
        }
    }

    private DetsimPath at(Path entry) {
        return DetsimPath.parse(DetsimDisk.calls().path(directory)).resolve(entry);
    }

    @Override
    public SecureDirectoryStream<Path> newDirectoryStream(Path entry, LinkOption... options) throws IOException {
        int flags = Util.followLinks(options) ? DetsimDisk.O_RDONLY : DetsimDisk.O_RDONLY | DetsimDisk.O_NOFOLLOW;
        return use(entry, path -> open(name.resolve(entry), path.absolute(), flags, null, entry));
    }

    @Override
    public SeekableByteChannel newByteChannel(Path entry, Set<? extends OpenOption> options,
            FileAttribute<?>... attributes) throws IOException {
        DetsimOpening opening = DetsimOpening.of(options, attributes);
        return use(entry, path -> opening.channel(path, entry));
    }

    @Override
    public void deleteFile(Path entry) throws IOException {
        use(entry, path -> {
            DetsimDisk.remove(path, false);
            return path;
        });
    }

    @Override
    public void deleteDirectory(Path entry) throws IOException {
        use(entry, path -> {
            try {
                DetsimDisk.remove(path, true);
                return path;
            } catch (DetsimDiskException e) {
                throw e.isNotEmpty() ? new DirectoryNotEmptyException(null) : e.of(entry);
            }
        });
    }

    @Override
    public void move(Path entry, SecureDirectoryStream<Path> directory, Path target) throws IOException {
        if (!(Objects.requireNonNull(directory) instanceof DetsimDirectoryStream other)) {
            throw new ProviderMismatchException();
        }
        use(entry, from -> other.use(target, to -> {
            try {
                return DetsimDisk.check(DetsimDisk.calls().rename(from.absolute(), to.absolute()));
            } catch (DetsimDiskException e) {
                throw e.errno == DetsimDiskException.EXDEV
                        ? new AtomicMoveNotSupportedException(entry.toString(), target.toString(), e.getMessage())
                        : e.of(entry, target);
            }
        }));
    }

    // ---- attributes

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(Class<V> type) {
        return getFileAttributeView(DetsimPath.parse(""), type);
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(Path entry, Class<V> type,
            LinkOption... options) {
        Objects.requireNonNull(type);
        boolean isKnown = type == BasicFileAttributeView.class || type == PosixFileAttributeView.class
                || type == FileOwnerAttributeView.class;
        return isKnown ? type.cast(new View(at(entry), Util.followLinks(options))) : null;
    }

    /** The view of an entry, which reads while the directory is open. */
    private final class View extends DetsimPosixView {
        View(DetsimPath file, boolean follow) {
            super(file, follow, false);
        }

        @Override
        public DetsimFileAttributes.Posix readAttributes() throws IOException {
            return use(file, _ -> super.readAttributes());
        }
    }
}
