package sun.nio.fs;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.util.Objects;

/** The disk of a node, as {@code UnixFileStore} describes it. */
final class DetsimFileStore extends FileStore {
    private final DetsimPath file;
    private final long device;

    DetsimFileStore(DetsimPath file) throws IOException {
        this.file = file;
        try {
            device = DetsimDisk.stat(file, true).stat.device;
        } catch (DetsimDiskException e) {
            throw e.of(file);
        }
    }

    @Override
    public String name() {
        return "detsim";
    }

    @Override
    public String type() {
        return "detsim";
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    /** Size of a block, and the number of all blocks, of free ones and of those that the process may use. */
    private long[] read() throws IOException {
        long[] values = new long[4];
        try {
            DetsimDisk.check(DetsimDisk.calls().statvfs(file.absolute(), values));
            return values;
        } catch (DetsimDiskException e) {
            throw e.of(file);
        }
    }

    private long space(int which) throws IOException {
        long[] values = read();
        return values[0] * values[which];
    }

    @Override
    public long getTotalSpace() throws IOException {
        return space(1);
    }

    @Override
    public long getUnallocatedSpace() throws IOException {
        return space(2);
    }

    @Override
    public long getUsableSpace() throws IOException {
        return space(3);
    }

    @Override
    public long getBlockSize() throws IOException {
        return read()[0];
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
        return Objects.requireNonNull(type) != AclFileAttributeView.class;
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
        return DetsimFileSystem.INSTANCE.supportedFileAttributeViews().contains(name);
    }

    @Override
    public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
        Objects.requireNonNull(type);
        return null;
    }

    @Override
    public Object getAttribute(String attribute) throws IOException {
        return switch (attribute) {
            case "totalSpace" -> getTotalSpace();
            case "usableSpace" -> getUsableSpace();
            case "unallocatedSpace" -> getUnallocatedSpace();
            default -> throw new UnsupportedOperationException("'" + attribute + "' not recognized");
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DetsimFileStore that && device == that.device;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(device) ^ 31 + '/';
    }

    @Override
    public String toString() {
        return "/ (detsim)";
    }
}
