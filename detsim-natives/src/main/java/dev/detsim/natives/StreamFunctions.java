package dev.detsim.natives;

import jdk.internal.misc.Unsafe;

/**
 * Streams of the C library ({@code FILE *}), without buffers. Each is a block of memory: a mark, the descriptor, whether its end was
 * reached, the byte that was put back plus 1, and whether an error has occurred. What is written to {@code stdout} and {@code stderr} becomes the node's output.
 */
final class StreamFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long MARK = 0x64657473696d6631L;
    private static final int BYTES = 24;
    private static final int END = 12;
    private static final int BACK = 16;
    private static final int ERROR = 20;
    /** Where glibc's own streams have their descriptor. */
    private static final int REAL_DESCRIPTOR = 112;
    private static final int EOF = -1;
    // Flags of open(2).
    private static final int O_WRONLY = 1;
    private static final int O_RDWR = 2;
    private static final int O_CREAT = 0x40;
    private static final int O_TRUNC = 0x200;
    private static final int O_APPEND = 0x400;
    private static final int ALL_MAY = 0x1b6;

    private StreamFunctions() {
    }

    private static boolean isOwn(long stream) {
        return U.getLong(stream) == MARK;
    }

    static long fopen(long path, long mode) {
        String how = MemoryFunctions.text(mode);
        int access = how.contains("+") ? O_RDWR : how.startsWith("r") ? 0 : O_WRONLY;
        int more = how.startsWith("w") ? O_CREAT | O_TRUNC : how.startsWith("a") ? O_CREAT | O_APPEND : 0;
        int fd = PathFunctions.open(path, access | more, ALL_MAY);
        return fd < 0 ? 0 : fdopen(fd, mode);
    }

    static long fdopen(int fd, long mode) {
        long stream = MemoryFunctions.malloc(BYTES);
        U.putLong(stream, MARK);
        U.putInt(stream + 8, fd);
        return stream;
    }

    static int fileno(long stream) {
        return isOwn(stream) ? U.getInt(stream + 8) : U.getInt(stream + REAL_DESCRIPTOR);
    }

    static int fclose(long stream) {
        FileFunctions.close(fileno(stream));
        MemoryFunctions.free(stream);
        return 0;
    }

    static int fflush(long stream) {
        return 0;
    }

    static long fwrite(long from, long size, long count, long stream) {
        if (!isOwn(stream)) {
            printToProcess(fileno(stream) == 1, MemoryFunctions.bytes(from, (int) (size * count)));
            return count;
        }
        long done = 0;
        while (done < size * count) {
            long n = FileFunctions.write(fileno(stream), from + done, size * count - done);
            if (n < 0) {
                U.putInt(stream + ERROR, 1);
                return done / size;
            }
            done += n;
        }
        return count;
    }

    static void printToProcess(boolean isOut, byte[] bytes) {
        (isOut ? System.out : System.err).write(bytes, 0, bytes.length);
    }

    static int fprintf(long stream, long format, long first, long second, long third, long fourth) {
        long text = TextFunctions.formatted("fprintf", format, first, second, third, fourth);
        int result = text == 0 || fputs(text, stream) == EOF ? EOF : (int) MemoryFunctions.length(text);
        MemoryFunctions.free(text);
        return result;
    }

    static int printf(long format, long first, long second, long third, long fourth) {
        long text = TextFunctions.formatted("printf", format, first, second, third, fourth);
        byte[] bytes = text == 0 ? new byte[0] : MemoryFunctions.bytes(text, (int) MemoryFunctions.length(text));
        printToProcess(true, bytes);
        MemoryFunctions.free(text);
        return bytes.length;
    }

    static int fputc(int character, long stream) {
        long one = MemoryFunctions.malloc(1);
        U.putByte(one, (byte) character);
        long written = fwrite(one, 1, 1, stream);
        MemoryFunctions.free(one);
        return written == 1 ? character : EOF;
    }

    static int putc(int character, long stream) {
        return fputc(character, stream);
    }

    static int fputs(long text, long stream) {
        long length = MemoryFunctions.length(text);
        return fwrite(text, 1, length, stream) == length ? 1 : EOF;
    }

    static long fread(long to, long size, long count, long stream) {
        long done = 0;
        while (done < size * count) {
            int next = fgetc(stream);
            if (next == EOF) {
                return done / size;
            }
            U.putByte(to + done++, (byte) next);
        }
        return count;
    }

    static long freadUnlocked(long to, long size, long count, long stream) {
        return fread(to, size, count, stream);
    }

    static int fgetc(long stream) {
        int back = U.getInt(stream + BACK);
        U.putInt(stream + BACK, 0);
        if (back != 0) {
            return back - 1;
        }
        long one = MemoryFunctions.malloc(1);
        long n = FileFunctions.read(fileno(stream), one, 1);
        int next = n == 1 ? U.getByte(one) & 0xff : EOF;
        MemoryFunctions.free(one);
        U.putInt(stream + END, n == 0 ? 1 : 0);
        U.putInt(stream + ERROR, n < 0 ? 1 : ferror(stream));
        return next;
    }

    static int getc(long stream) {
        return fgetc(stream);
    }

    static int ungetc(int character, long stream) {
        U.putInt(stream + BACK, character + 1);
        U.putInt(stream + END, 0);
        return character;
    }

    static long fgets(long to, int size, long stream) {
        int done = 0;
        int next = 0;
        while (done < size - 1 && next != '\n' && (next = fgetc(stream)) != EOF) {
            U.putByte(to + done++, (byte) next);
        }
        U.putByte(to + done, (byte) 0);
        return done == 0 ? 0 : to;
    }

    static int feof(long stream) {
        return U.getInt(stream + END);
    }

    static int ferror(long stream) {
        return isOwn(stream) ? U.getInt(stream + ERROR) : 0;
    }

    static int clearerr(long stream) {
        if (isOwn(stream)) {
            U.putInt(stream + END, 0);
            U.putInt(stream + ERROR, 0);
        }
        return 0;
    }
}
