package java.lang;

import java.io.FileDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import jdk.internal.access.SharedSecrets;

/** The hooks of {@code sun.nio.ch}, the layer under {@code FileChannel}. */
public final class DetsimChannelHooks {
    /** {@code sun.nio.ch.IOStatus.UNSUPPORTED_CASE}: this once; {@code UNSUPPORTED} would be remembered by the whole JVM. */
    private static final long UNSUPPORTED_CASE = -6;

    private DetsimChannelHooks() {
    }

    private static DetsimChannelCalls calls() {
        return DetsimFileHooks.disks().channels();
    }

    /** Result of {@code DirectByteBuffer.ix}: the address of an access. */
    public static long accessed(long address) {
        if (DetsimMappedMemory.truncated != 0) {
            DetsimMappedMemory.checkNotTruncated(address);
        }
        return address;
    }

    /** Head of the methods of {@code ByteBuffer} that copy to or from an array. */
    public static void copying(Object buffer, int index, byte[] array, int offset, int length) {
        if (DetsimMappedMemory.truncated != 0 && length > 0 && ((ByteBuffer) buffer).isDirect()) {
            DetsimMappedMemory.checkNotTruncated(
                    SharedSecrets.getJavaNioAccess().getBufferAddress((ByteBuffer) buffer) + index + length - 1);
        }
    }

    // ---- IOUtil: above the copies into native buffers, which take locks that all worlds of the JVM share

    /** {@code read(FileDescriptor, ByteBuffer, long, boolean, boolean, int, NativeDispatcher)}. */
    public static int read(FileDescriptor fd, ByteBuffer to, long position, boolean direct, boolean async,
            int alignment,
            Object dispatcher) throws IOException {
        checkBlocks(to, direct, alignment);
        return calls().read(DetsimFileHooks.number(fd), to, position);
    }

    /** {@code read(FileDescriptor, ByteBuffer[], int, int, boolean, boolean, int, NativeDispatcher)}. */
    public static long scatter(FileDescriptor fd, ByteBuffer[] to, int offset, int length, boolean direct,
            boolean async,
            int alignment, Object dispatcher) throws IOException {
        checkAllBlocks(to, offset, length, direct, alignment);
        return calls().readAll(DetsimFileHooks.number(fd), to, offset, length);
    }

    /** {@code write(FileDescriptor, ByteBuffer, long, boolean, boolean, int, NativeDispatcher)}. */
    public static int write(FileDescriptor fd, ByteBuffer from, long position, boolean direct, boolean async,
            int alignment,
            Object dispatcher) throws IOException {
        checkBlocks(from, direct, alignment);
        return calls().write(DetsimFileHooks.number(fd), from, position);
    }

    /** {@code write(FileDescriptor, ByteBuffer[], int, int, boolean, boolean, int, NativeDispatcher)}. */
    public static long gather(FileDescriptor fd, ByteBuffer[] from, int offset, int length, boolean direct,
            boolean async,
            int alignment, Object dispatcher) throws IOException {
        checkAllBlocks(from, offset, length, direct, alignment);
        return calls().writeAll(DetsimFileHooks.number(fd), from, offset, length);
    }

    /** Direct I/O transfers whole blocks. The JDK also checks the address of a buffer, but that differs between runs. */
    private static void checkBlocks(ByteBuffer buffer, boolean direct, int alignment) throws IOException {
        if (direct && buffer.remaining() % alignment != 0) {
            throw new IOException("Number of remaining bytes (" + buffer.remaining()
                    + ") is not a multiple of the block size (" + alignment + ")");
        }
    }

    private static void checkAllBlocks(ByteBuffer[] buffers, int offset, int length, boolean direct, int alignment)
            throws IOException {
        for (int i = offset; i < offset + length; i++) {
            checkBlocks(buffers[i], direct, alignment);
        }
    }

    // ---- UnixFileDispatcherImpl

    /** {@code seek(FileDescriptor, long)}. */
    public static long seek(Object self, FileDescriptor fd, long position) throws IOException {
        return calls().seek(DetsimFileHooks.number(fd), position);
    }

    /** {@code force(FileDescriptor, boolean)}. */
    public static int force(Object self, FileDescriptor fd, boolean metadata) throws IOException {
        return calls().force(DetsimFileHooks.number(fd), metadata);
    }

    /** {@code truncate(FileDescriptor, long)}. */
    public static int truncate(Object self, FileDescriptor fd, long size) throws IOException {
        return calls().truncate(DetsimFileHooks.number(fd), size);
    }

    /** {@code size(FileDescriptor)}. */
    public static long size(Object self, FileDescriptor fd) throws IOException {
        return calls().size(DetsimFileHooks.number(fd));
    }

    /** {@code available(FileDescriptor)}. */
    public static int available(Object self, FileDescriptor fd) throws IOException {
        return calls().available(DetsimFileHooks.number(fd));
    }

    /** {@code isOther(FileDescriptor)}. */
    public static boolean isOther(Object self, FileDescriptor fd) throws IOException {
        return calls().isOther(DetsimFileHooks.number(fd));
    }

    /** {@code lock(FileDescriptor, boolean, long, long, boolean)}. */
    public static int lock(Object self, FileDescriptor fd, boolean blocking, long position, long size, boolean shared)
            throws IOException {
        return calls().lock(DetsimFileHooks.number(fd), blocking, position, size, shared);
    }

    /** {@code release(FileDescriptor, long, long)}. */
    public static void release(Object self, FileDescriptor fd, long position, long size) throws IOException {
        calls().release(DetsimFileHooks.number(fd), position, size);
    }

    /** {@code map(FileDescriptor, int, long, long, boolean)}. */
    public static long map(Object self, FileDescriptor fd, int protection, long position, long length, boolean sync)
            throws IOException {
        if (sync) {
            throw new IOException("map with mode MAP_SYNC unsupported");
        }
        return calls().map(DetsimFileHooks.number(fd), protection, position, length);
    }

    /** {@code unmap(long, long)}: only a call in a world counts, and not that of the garbage collector. */
    public static int unmap(Object self, long address, long length) {
        if (DetsimFileHooks.hasDisk()) {
            calls().unmap(address, length);
        }
        return 0;
    }

    // ---- MappedMemoryUtils

    /** {@code force(FileDescriptor, long, boolean, long, long)}. */
    public static void forceMapped(FileDescriptor fd, long address, boolean sync, long index, long length) {
        try {
            calls().forceMapped(address + index, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@code isLoaded(long, boolean, long)}: what is in memory is no event of a world. */
    public static boolean isLoaded(long address, boolean sync, long size) {
        return true;
    }

    /** {@code unload(long, boolean, long)}: a hint. */
    public static void unload(long address, boolean sync, long size) {
    }

    /** {@code setDirectIO(FileDescriptor, String)}: the alignment. */
    public static int directAlignment(Object self, FileDescriptor fd, String path) {
        return 4096;
    }

    // ---- FileDispatcherImpl, FileChannelImpl: everything is copied by reads and writes

    /** {@code FileDispatcherImpl.transferTo(FileDescriptor, long, long, FileDescriptor, boolean)}. */
    public static long transferTo(Object self, FileDescriptor from, long position, long count, FileDescriptor to,
            boolean append) {
        return UNSUPPORTED_CASE;
    }

    /** {@code FileDispatcherImpl.transferFrom(FileDescriptor, FileDescriptor, long, long, boolean)}. */
    public static long transferFrom(Object self, FileDescriptor from, FileDescriptor to, long position, long count,
            boolean append) {
        return UNSUPPORTED_CASE;
    }

    /** {@code FileChannelImpl.transferToTrustedChannel(long, long, WritableByteChannel)}. */
    public static long transferToMapped(Object self, long position, long count, WritableByteChannel to) {
        return UNSUPPORTED_CASE;
    }

    /** {@code FileChannelImpl.transferFromFileChannel(FileChannelImpl, long, long)}. */
    public static long transferFromMapped(Object self, Object from, long position, long count) {
        return UNSUPPORTED_CASE;
    }

    /** {@code FileKey.init(FileDescriptor, long[])} in {@code FileKey.create}: the key of the JVM's table of locks. */
    public static void key(FileDescriptor fd, long[] into) throws Throwable {
        if (DetsimFileHooks.isDescriptor(fd)) {
            calls().key(DetsimFileHooks.number(fd), into);
        } else {
            DetsimPosixFiles.KEY.invokeExact(fd, into);
        }
    }
}
