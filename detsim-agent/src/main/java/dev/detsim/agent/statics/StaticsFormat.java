package dev.detsim.agent.statics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the values in the files of a {@link StaticsCache}. An array or a text follows its length, which is -1 for null. It uses no streams,
 * because the test that loads a class may have mocked their constructors.
 */
final class StaticsFormat {
    private ByteBuffer out = ByteBuffer.allocate(1 << 12);

    private StaticsFormat() {
    }

    static byte[] write(ClassPathFiles.Memory memory) {
        var format = new StaticsFormat().text(memory.classPath()).count(memory.places().size());
        for (ClassPathFiles.Place place : memory.places()) {
            format.text(place.path()).number(place.length()).number(place.modified());
        }
        format.count(memory.found().size());
        for (Map.Entry<String, ClassPathFiles.InJar> found : memory.found().entrySet()) {
            format.text(found.getKey()).count(found.getValue().place()).number(found.getValue().fingerprint());
        }
        return format.written();
    }

    static byte[] write(StaticsCache.Entry entry) {
        var format = new StaticsFormat().number(entry.original()).count(entry.depends().size());
        for (Map.Entry<String, Long> other : entry.depends().entrySet()) {
            format.text(other.getKey()).number(other.getValue());
        }
        format.count(entry.gaps().size());
        for (String gap : entry.gaps()) {
            format.text(gap);
        }
        return format.bytes(entry.classFile()).bytes(entry.holder()).text(entry.siteNames()).written();
    }

    private StaticsFormat count(int value) {
        reserve(Integer.BYTES).putInt(value);
        return this;
    }

    private StaticsFormat number(long value) {
        reserve(Long.BYTES).putLong(value);
        return this;
    }

    private StaticsFormat text(String value) {
        return bytes(value.getBytes(UTF_8));
    }

    private StaticsFormat bytes(byte @Nullable [] value) {
        if (value == null) {
            return count(-1);
        }
        count(value.length).reserve(value.length).put(value);
        return this;
    }

    private ByteBuffer reserve(int length) {
        if (out.remaining() < length) {
            out = ByteBuffer.allocate(2 * out.capacity() + length).put(out.flip());
        }
        return out;
    }

    private byte[] written() {
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return bytes;
    }

    static ClassPathFiles.Memory readMemory(ByteBuffer in) {
        String classPath = readText(in);
        List<ClassPathFiles.Place> places = new ArrayList<>();
        for (int n = in.getInt(); n > 0; n--) {
            places.add(new ClassPathFiles.Place(readText(in), in.getLong(), in.getLong()));
        }
        Map<String, ClassPathFiles.InJar> found = new HashMap<>();
        for (int n = in.getInt(); n > 0; n--) {
            found.put(readText(in), new ClassPathFiles.InJar(in.getInt(), in.getLong()));
        }
        return new ClassPathFiles.Memory(classPath, places, found);
    }

    /** Reads an entry. Many entries depend on the same classes, so {@code names} keeps one string for each name. */
    static StaticsCache.Entry readEntry(ByteBuffer in, Map<String, String> names) {
        long original = in.getLong();
        Map<String, Long> depends = new LinkedHashMap<>();
        for (int n = in.getInt(); n > 0; n--) {
            String name = readText(in);
            depends.put(Objects.requireNonNullElse(names.putIfAbsent(name, name), name), in.getLong());
        }
        List<String> gaps = new ArrayList<>();
        for (int n = in.getInt(); n > 0; n--) {
            gaps.add(readText(in));
        }
        return new StaticsCache.Entry(original, depends, readBytes(in), readBytes(in), List.copyOf(gaps), readText(in));
    }

    private static String readText(ByteBuffer in) {
        return new String(Objects.requireNonNull(readBytes(in)), UTF_8);
    }

    private static byte @Nullable [] readBytes(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0) {
            return null;
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
