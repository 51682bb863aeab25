package sun.nio.fs;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.LinkOption;
import java.nio.file.NotLinkException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.DosFileAttributeView;
import java.nio.file.attribute.DosFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;

/** What {@code java.nio.file.Files} asks on a node, where the JDK has no {@code UnixFileSystemProvider}. */
final class DetsimFileSystemProvider extends AbstractFileSystemProvider {
    private static final int ALL_PERMISSIONS = 0777;
    private static final int READS = 4;
    private static final int WRITES = 2;
    private static final int EXECUTES = 1;

    // ---- paths

    @Override
    public String getScheme() {
        return "file";
    }

    private static void check(URI uri) {
        boolean isRoot = "file".equalsIgnoreCase(uri.getScheme()) && uri.getRawAuthority() == null
                && "/".equals(uri.getPath()) && uri.getRawQuery() == null && uri.getRawFragment() == null;
        if (!isRoot) {
            throw new IllegalArgumentException("[" + uri + "]: expected file:///");
        }
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        check(uri);
        throw new FileSystemAlreadyExistsException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        check(uri);
        return DetsimFileSystem.INSTANCE;
    }

    @Override
    public Path getPath(URI uri) {
        return DetsimPathUris.path(uri);
    }

    @Override
    public byte[] getSunPathForSocketFile(Path path) {
        return DetsimPath.of(path).bytes();
    }

    // ---- channels and directories

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return DetsimOpening.of(options, attributes).channel(DetsimPath.of(path), path);
    }

    @Override
    public SeekableByteChannel newByteChannel(Path path, Set<? extends OpenOption> options,
            FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public AsynchronousFileChannel newAsynchronousFileChannel(Path path, Set<? extends OpenOption> options,
            ExecutorService executor, FileAttribute<?>... attributes) throws IOException {
        return DetsimOpening.of(options, attributes).channel(DetsimPath.of(path), path, executor);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        return DetsimDirectoryStream.open(directory, Objects.requireNonNull(filter));
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        int mode = DetsimOpening.mode(ALL_PERMISSIONS, attributes);
        try {
            DetsimDisk.check(DetsimDisk.calls().mkdir(DetsimPath.of(directory).absolute(), mode));
        } catch (DetsimDiskException e) {
            throw e.errno == DetsimDiskException.EISDIR ? new FileAlreadyExistsException(directory.toString())
                    : e.of(directory);
        }
    }

    // ---- links

    @Override
    public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes) throws IOException {
        if (attributes.length > 0) {
            DetsimOpening.mode(0, attributes);
            throw new UnsupportedOperationException(
                    "Initial file attributes not supported when creating symbolic link");
        }
        try {
            DetsimDisk.check(DetsimDisk.calls().symlink(DetsimPath.of(target).toString(),
                    DetsimPath.of(link).absolute()));
        } catch (DetsimDiskException e) {
            throw e.of(link);
        }
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        try {
            DetsimDisk.check(DetsimDisk.calls().link(DetsimPath.of(existing).absolute(),
                    DetsimPath.of(link).absolute()));
        } catch (DetsimDiskException e) {
            throw e.of(link, existing);
        }
    }

    @Override
    public Path readSymbolicLink(Path link) throws IOException {
        try {
            return DetsimPath.parse(DetsimDisk.readlink(DetsimPath.of(link)));
        } catch (DetsimDiskException e) {
            throw e.errno == DetsimDiskException.EINVAL ? new NotLinkException(link.toString()) : e.of(link);
        }
    }

    // ---- whole files

    @Override
    boolean implDelete(Path path, boolean mustExist) throws IOException {
        DetsimPath file = DetsimPath.of(path);
        boolean isDirectory = false;
        try {
            isDirectory = DetsimDisk.stat(file, false).isDirectory();
            DetsimDisk.remove(file, isDirectory);
            return true;
        } catch (DetsimDiskException e) {
            if (!mustExist && e.errno == DetsimDiskException.ENOENT) {
                return false;
            }
            throw isDirectory && e.isNotEmpty() ? new DirectoryNotEmptyException(path.toString()) : e.of(path);
        }
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        DetsimFileCopy.copy(DetsimPath.of(source), DetsimPath.of(target), options);
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        DetsimFileCopy.move(DetsimPath.of(source), DetsimPath.of(target), options);
    }

    @Override
    public boolean isSameFile(Path path, Path other) throws IOException {
        DetsimPath file = DetsimPath.of(path);
        if (file.equals(other)) {
            return true;
        }
        return Objects.requireNonNull(other).getFileSystem().provider() == this
                && statOf(file).isSameFile(statOf(DetsimPath.of(other)));
    }

    private static DetsimFileAttributes statOf(DetsimPath file) throws IOException {
        try {
            return DetsimDisk.stat(file, true);
        } catch (DetsimDiskException e) {
            throw e.of(file);
        }
    }

    @Override
    public boolean isHidden(Path path) {
        DetsimPath name = DetsimPath.of(path).getFileName();
        return name != null && (name.isEmpty() ? name.absolute() : name.toString()).startsWith(".");
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return new DetsimFileStore(DetsimPath.of(path));
    }

    // ---- access

    private static int access(Path path, int mode) {
        return -DetsimDisk.calls().access(DetsimPath.of(path).absolute(), mode);
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        int mode = 0;
        for (AccessMode each : modes) {
            mode |= switch (each) {
                case READ -> READS;
                case WRITE -> WRITES;
                case EXECUTE -> EXECUTES;
            };
        }
        int error = access(path, mode);
        if (error != 0) {
            throw new DetsimDiskException(error).but(DetsimDiskException.ENOTDIR, DetsimDiskException.ENOENT).of(path);
        }
    }

    @Override
    public boolean exists(Path path, LinkOption... options) {
        return Util.followLinks(options) ? access(path, 0) == 0 : super.exists(path, options);
    }

    @Override
    public boolean isReadable(Path path) {
        return access(path, READS) == 0;
    }

    @Override
    public boolean isWritable(Path path) {
        return access(path, WRITES) == 0;
    }

    @Override
    public boolean isExecutable(Path path) {
        return access(path, EXECUTES) == 0;
    }

    // ---- attributes

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(Path path, Class<V> type,
            LinkOption... options) {
        DetsimPath file = DetsimPath.of(path);
        boolean follow = Util.followLinks(options);
        FileAttributeView view = Objects.requireNonNull(type) == BasicFileAttributeView.class
                ? new DetsimBasicView(file, follow)
                : type == PosixFileAttributeView.class ? new DetsimPosixView(file, follow, false)
                        : type == FileOwnerAttributeView.class ? owner(file, follow)
                                : type == DosFileAttributeView.class ? new DetsimDosView(file, follow)
                                        : type == UserDefinedFileAttributeView.class ? new DetsimUserView(file, follow)
                                                : null;
        return type.cast(view);
    }

    private static FileOwnerAttributeViewImpl owner(DetsimPath file, boolean follow) {
        return new FileOwnerAttributeViewImpl(new DetsimPosixView(file, follow, false));
    }

    @Override
    @Nullable
    DynamicFileAttributeView getFileAttributeView(Path path, String name, LinkOption... options) {
        DetsimPath file = DetsimPath.of(path);
        boolean follow = Util.followLinks(options);
        return switch (name) {
            case "basic" -> new DetsimBasicView(file, follow);
            case "posix" -> new DetsimPosixView(file, follow, false);
            case "unix" -> new DetsimPosixView(file, follow, true);
            case "owner" -> owner(file, follow);
            case "dos" -> new DetsimDosView(file, follow);
            case "user" -> new DetsimUserView(file, follow);
            default -> null;
        };
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        Class<? extends BasicFileAttributeView> view = Objects.requireNonNull(type) == BasicFileAttributes.class
                ? BasicFileAttributeView.class
                : type == PosixFileAttributes.class ? PosixFileAttributeView.class
                        : type == DosFileAttributes.class ? DosFileAttributeView.class : null;
        if (view == null) {
            throw new UnsupportedOperationException();
        }
        return type.cast(Objects.requireNonNull(getFileAttributeView(path, view, options)).readAttributes());
    }

    @Override
    public <A extends BasicFileAttributes> @Nullable A readAttributesIfExists(Path path, Class<A> type,
            LinkOption... options)
            throws IOException {
        if (type != BasicFileAttributes.class || !Util.followLinks(options)) {
            return super.readAttributesIfExists(path, type, options);
        }
        try {
            return type.cast(DetsimDisk.stat(DetsimPath.of(path), true));
        } catch (DetsimDiskException e) {
            if (e.errno == DetsimDiskException.ENOENT) {
                return null;
            }
            throw e.of(path);
        }
    }
}
