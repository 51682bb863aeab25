package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.File;
import java.io.FileDescriptor;
import java.lang.invoke.MethodHandle;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.spi.FileSystemProvider;
import jdk.internal.util.StaticProperty;
import sun.nio.fs.DetsimFileSystem;

/**
 * The hooks that give nodes the paths and the file system of Linux on a machine with Windows. Paths and files that were made before the
 * world still say what they did, and are understood.
 */
public final class DetsimWindowsFileHooks {
    private static final int PAGE = 4096;

    private DetsimWindowsFileHooks() {
    }

    /** Private natives of the JDK of Windows; looked for when they are first used. */
    private static final class Real {
        static final MethodHandle KEY =
                DetsimMembers.method("sun.nio.ch.FileKey", "init", "(Ljava/io/FileDescriptor;[I)V");
    }

    // ---- java.io.File

    private static String text(String path) {
        return DetsimWindowsNames.tidy(DetsimWindowsNames.onNode(path));
    }

    /** {@code File.separatorChar}. */
    public static char separatorChar(char real) {
        return DetsimFileHooks.hasDisk() ? '/' : real;
    }

    /** {@code File.separator}. */
    public static String separator(String real) {
        return DetsimFileHooks.hasDisk() ? "/" : real;
    }

    /** Guard: whether a file was made before the world, in words of Windows. */
    public static boolean isOfMachine(File file) {
        return file.getPath().indexOf('\\') >= 0 && DetsimFileHooks.hasDisk();
    }

    /** {@code File.getName()}. */
    public static String name(File file) {
        return new File(file.getPath()).getName();
    }

    /** {@code File.getParent()}. */
    public static String parent(File file) {
        return new File(file.getPath()).getParent();
    }

    /** The name by which {@code RandomAccessFile} opens a file: the machine must know it, and a node does so, too. */
    public static String archive(String name) {
        return DetsimFileHooks.hasDisk() ? DetsimWindowsNames.onMachine(name) : name;
    }

    // ---- java.io.WinNTFileSystem, as UnixFileSystem

    /** {@code normalize(String)}. */
    public static String normalize(Object fs, String path) {
        return text(path);
    }

    /** {@code prefixLength(String)}. */
    public static int prefixLength(Object fs, String path) {
        return path.startsWith("/") ? 1 : 0;
    }

    /** {@code resolve(String, String)}. */
    public static String resolve(Object fs, String parent, String child) {
        String directory = text(parent);
        return child.isEmpty() ? directory : text(directory + "/" + child);
    }

    /** {@code getDefaultParent()}. */
    public static String defaultParent(Object fs) {
        return "/";
    }

    /** {@code fromURIPath(String)}. */
    public static String fromUri(Object fs, String path) {
        return text(path);
    }

    /** {@code isAbsolute(File)}. */
    public static boolean isAbsolute(Object fs, File file) {
        return text(file.getPath()).startsWith("/");
    }

    /** {@code isInvalid(File)}. */
    public static boolean isInvalid(Object fs, File file) {
        return file.getPath().indexOf('\0') >= 0;
    }

    /** {@code resolve(File)}. */
    public static String absolute(Object fs, File file) {
        String path = text(file.getPath());
        return path.startsWith("/") ? path : resolve(fs, StaticProperty.userDir(), path);
    }

    /** {@code listRoots()}. */
    public static File[] roots(Object fs) {
        return new File[] {new File("/")};
    }

    /** {@code compare(File, File)}. */
    public static int compare(Object fs, File one, File other) {
        return text(one.getPath()).compareTo(text(other.getPath()));
    }

    /** {@code hashCode(File)}. */
    public static int hash(Object fs, File file) {
        return text(file.getPath()).hashCode() ^ 1234321;
    }

    // ---- java.nio.file

    /** {@code FileSystems.getDefault()}. */
    public static FileSystem fileSystem() {
        return DetsimFileSystem.INSTANCE;
    }

    /** A field that has the default file system. */
    public static FileSystem kept(FileSystem real) {
        return DetsimFileHooks.hasDisk() ? DetsimFileSystem.INSTANCE : real;
    }

    /** {@code WindowsFileSystem.provider()}: {@code Files} does there what it is asked about a path from before the world. */
    public static FileSystemProvider provider(FileSystemProvider real) {
        return DetsimFileHooks.hasDisk() ? DetsimFileSystem.INSTANCE.provider() : real;
    }

    /** Guard: whether a path of the default file system was made before the world. */
    public static boolean isPathOfMachine(Path path) {
        return DetsimFileHooks.hasDisk() && path.getFileSystem() != DetsimFileSystem.INSTANCE
                && path.getFileSystem().provider() == DetsimFileSystem.INSTANCE.provider();
    }

    /** {@code Path.toFile()}. */
    public static File toFile(Path path) {
        return new File(path.toString());
    }

    /** {@code TempFileHelper.isPosix}. */
    public static boolean isPosix(boolean real) {
        return real || DetsimFileHooks.hasDisk();
    }

    /** {@code ZipFileSystem.isWindows}: its archives have the times of files in another form. */
    public static boolean writesForWindows(boolean real) {
        return real && !DetsimFileHooks.hasDisk();
    }

    /** {@code RegistryFileTypeDetector.implProbeContentType(Path)}: the machine's registry does not count. */
    public static @Nullable String contentType(Object detector, Path file) {
        return null;
    }

    // ---- sun.nio.ch, as UnixFileDispatcherImpl

    /** What a dispatcher of Linux denies. */
    public static boolean denies(Object dispatcher) {
        return false;
    }

    /** {@code canTransferToDirectly(SelectableChannel)}. */
    public static boolean transfers(Object dispatcher, Object channel) {
        return true;
    }

    /** {@code allocationGranularity()}. */
    public static long page(Object dispatcher) {
        return PAGE;
    }

    /** {@code duplicateForMapping(FileDescriptor)}: nobody needs one. */
    public static FileDescriptor duplicate(Object dispatcher, FileDescriptor fd) {
        return new FileDescriptor();
    }

    /** {@code FileKey.init(FileDescriptor, int[])} in {@code FileKey.create}: the key of the JVM's table of locks. */
    public static void fileKey(FileDescriptor fd, int[] into) throws Throwable {
        if (!DetsimFileHooks.isDescriptor(fd)) {
            Real.KEY.invokeExact(fd, into);
            return;
        }
        long[] deviceAndInode = new long[2];
        DetsimFileHooks.disks().channels().key(DetsimFileHooks.number(fd), deviceAndInode);
        into[0] = (int) (deviceAndInode[0] * 0x9E3779B97F4A7C15L >>> 32);
        into[1] = (int) (deviceAndInode[1] >>> 32);
        into[2] = (int) deviceAndInode[1];
    }
}
