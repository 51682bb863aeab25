package dev.detsim.agent.cache;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The layout of the cache of the JDK, a {@link CacheFile}: the number of classes; for each its name, length, checksum and code digest of
 * the original, and length of the rewritten class; the identities of the classes that stay as they are, and the hashes of
 * those in the JDK's archive, both after their number; then the rewritten classes one after another.
 */
final class CacheFormat {
    private CacheFormat() {
    }

    /** A class that is rewritten. */
    record Rewritten(int originalLength, int originalChecksum, long originalCode, byte[] classFile) {
        static Rewritten of(byte[] original, long code, byte[] classFile) {
            return new Rewritten(original.length, JdkCache.checksum(original, 0, original.length),
                    code, classFile);
        }
    }

    static byte[] write(String key, Map<String, Rewritten> classes, long[] unchanged, long[] hashes) {
        return CacheFile.write(key, out -> {
            writeIndex(out, classes);
            writeNumbers(out, unchanged);
            writeNumbers(out, hashes);
            for (Rewritten rewritten : classes.values()) {
                out.write(rewritten.classFile());
            }
        });
    }

    private static void writeIndex(DataOutputStream out, Map<String, Rewritten> classes) throws IOException {
        out.writeInt(classes.size());
        for (Map.Entry<String, Rewritten> entry : classes.entrySet()) {
            out.writeUTF(entry.getKey());
            out.writeInt(entry.getValue().originalLength());
            out.writeInt(entry.getValue().originalChecksum());
            out.writeLong(entry.getValue().originalCode());
            out.writeInt(entry.getValue().classFile().length);
        }
    }

    private static void writeNumbers(DataOutputStream out, long[] numbers) throws IOException {
        out.writeInt(numbers.length);
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    /** Empty if the bytes are damaged, or made for another key. */
    static Optional<JdkCache> read(String key, byte[] bytes) throws IOException {
        Optional<DataInputStream> found = CacheFile.read(key, bytes);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        DataInputStream in = found.get();
        Map<String, JdkCache.Entry> index = readIndex(in);
        long[] unchanged = readNumbers(in, bytes);
        long[] hashes = readNumbers(in, bytes);
        return Optional.of(new JdkCache(bytes, bytes.length - in.available(), index, unchanged, hashes));
    }

    /** At once, instead of one by one. */
    private static long[] readNumbers(DataInputStream in, byte[] bytes) throws IOException {
        long[] numbers = new long[in.readInt()];
        ByteBuffer.wrap(bytes, bytes.length - in.available(), numbers.length * Long.BYTES).asLongBuffer().get(numbers);
        in.skipNBytes((long) numbers.length * Long.BYTES);
        return numbers;
    }

    private static Map<String, JdkCache.Entry> readIndex(DataInputStream in) throws IOException {
        int size = in.readInt();
        Map<String, JdkCache.Entry> entries = HashMap.newHashMap(size);
        int offset = 0;
        for (int i = 0; i < size; i++) {
            String name = in.readUTF();
            JdkCache.Entry entry = new JdkCache.Entry(in.readInt(), in.readInt(), in.readLong(), offset, in.readInt());
            entries.put(name, entry);
            offset += entry.length();
        }
        return entries;
    }
}
