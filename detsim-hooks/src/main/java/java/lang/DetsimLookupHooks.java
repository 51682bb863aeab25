package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.ZipFile;

/**
 * The hooks that tell a daemon which files are looked up. They do nothing in any other JVM. They also leave out the usual lookups of a
 * world, whose results end with the simulated process. The JDK fills a cache of the whole JVM only in an initializer or in one step.
 */
public final class DetsimLookupHooks {
    /** {@code O_WRONLY | O_RDWR}. */
    private static final int WRITING = 3;
    /** {@code RandomAccessFile.O_RDWR}. */
    private static final int RANDOM_WRITING = 2;

    private static @Nullable Consumer<String> reads;
    private static @Nullable Consumer<String> listings;
    private static @Nullable Consumer<String> writes;
    /** Gets the path of a jar and the name of an entry, in real mode. All worlds share the open jars of the system class loader. */
    static @Nullable BiConsumer<String, String> entries;

    private DetsimLookupHooks() {
    }

    /** Sets the listeners, which get each path in real mode. */
    static void listen(Consumer<String> onRead, Consumer<String> onListing, Consumer<String> onWrite) {
        reads = onRead;
        listings = onListing;
        writes = onWrite;
    }

    /** Head of a method that takes a {@code File} or its name. */
    public static void file(Object receiver, Object file) {
        tell(reads, file);
    }

    /** Head of a method that tests attributes or permissions. */
    public static void fileWithMask(Object fileSystem, Object file, int mask) {
        tell(reads, file);
    }

    /** Head of {@code UnixFileSystem.list}. */
    public static void list(Object fileSystem, Object directory) {
        tell(listings, directory);
    }

    /** Head of {@code FileOutputStream.open}. */
    public static void output(Object stream, String name, boolean appends) {
        tell(writes, name);
    }

    /** Head of {@code RandomAccessFile.open}. */
    public static void randomAccess(Object file, String name, int mode) {
        tell((mode & RANDOM_WRITING) == 0 ? reads : writes, name);
    }

    /** Head of the system call {@code open}. */
    public static void open(Object path, int flags, int mode) {
        tell((flags & WRITING) == 0 ? reads : writes, path);
    }

    /** Head of the system calls {@code stat} and {@code lstat}. */
    public static void stat(Object path, Object attributes) {
        tell(reads, path);
    }

    /** Head of the system call {@code access}. */
    public static void access(Object path, int mode) {
        tell(reads, path);
    }

    /** Head of {@code realpath}. */
    public static void realpath(Object path) {
        tell(reads, path);
    }

    /** Head of {@code UnixFileSystemProvider.newDirectoryStream}. */
    public static void directoryStream(Object provider, Object directory, Object filter) {
        tell(listings, directory);
    }

    /** Head of {@code ZipFile.getEntry}. */
    public static void entry(ZipFile archive, @Nullable String name) {
        BiConsumer<String, String> listener = entries;
        if (listener != null && name != null) {
            DetsimMode.enterReal();
            try {
                listener.accept(archive.getName(), name);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Head of a method that lists or counts the entries of a {@code ZipFile}. */
    public static void allEntries(ZipFile archive) {
        entry(archive, "");
    }

    private static void tell(@Nullable Consumer<String> listener, Object path) {
        if (listener == null || path == null) {
            return;
        }
        DetsimWorld world = DetsimWorld.current();
        if (world == null || world.isInitializing()) {
            DetsimMode.enterReal();
            try {
                listener.accept(path.toString());
            } finally {
                DetsimMode.exitReal();
            }
        }
    }
}
