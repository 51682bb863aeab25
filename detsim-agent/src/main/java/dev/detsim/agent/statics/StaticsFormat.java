package dev.detsim.agent.statics;

import dev.detsim.agent.cache.CacheFile;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The layout of the cache of applications, a {@link CacheFile}: the names of classes; what was found in the jars of the class
 * path; and for each class its number among the names, its entry and the class files, a length of -1 standing for none.
 */
final class StaticsFormat {
    private StaticsFormat() {
    }

    static byte[] write(String key, StaticsCache.Content content) {
        return CacheFile.write(key, out -> {
            Map<String, Integer> numbers = writeNames(out, content);
            write(out, numbers, content.memory());
            out.writeInt(content.entries().size());
            for (Map.Entry<String, StaticsCache.Entry> entry : content.entries().entrySet()) {
                out.writeInt(numbers.get(entry.getKey()));
                write(out, numbers, entry.getValue());
            }
        });
    }

    private static Map<String, Integer> writeNames(DataOutputStream out, StaticsCache.Content content)
            throws IOException {
        TreeSet<String> names = new TreeSet<>(content.entries().keySet());
        content.entries().values().forEach(entry -> names.addAll(entry.depends().keySet()));
        names.addAll(content.memory().found().keySet());
        Map<String, Integer> numbers = new HashMap<>();
        out.writeInt(names.size());
        for (String name : names) {
            numbers.put(name, numbers.size());
            out.writeUTF(name);
        }
        return numbers;
    }

    private static void write(DataOutputStream out, Map<String, Integer> numbers, ClassPathFiles.Memory memory)
            throws IOException {
        write(out, memory.classPath().getBytes(StandardCharsets.UTF_8));
        out.writeInt(memory.places().size());
        for (ClassPathFiles.Place place : memory.places()) {
            out.writeUTF(place.path());
            out.writeLong(place.length());
            out.writeLong(place.modified());
        }
        out.writeInt(memory.found().size());
        for (Map.Entry<String, ClassPathFiles.InJar> found : memory.found().entrySet()) {
            out.writeInt(numbers.get(found.getKey()));
            out.writeInt(found.getValue().place());
            out.writeLong(found.getValue().fingerprint());
        }
    }

    private static void write(DataOutputStream out, Map<String, Integer> numbers, StaticsCache.Entry entry)
            throws IOException {
        out.writeLong(entry.original());
        out.writeInt(entry.depends().size());
        for (Map.Entry<String, Long> other : entry.depends().entrySet()) {
            out.writeInt(numbers.get(other.getKey()));
            out.writeLong(other.getValue());
        }
        write(out, entry.classFile());
        write(out, entry.holder());
        out.writeInt(entry.gaps().size());
        for (String gap : entry.gaps()) {
            out.writeUTF(gap);
        }
        write(out, entry.siteNames().getBytes(StandardCharsets.UTF_8));
    }

    private static void write(DataOutputStream out, byte @Nullable [] classFile) throws IOException {
        out.writeInt(classFile == null ? -1 : classFile.length);
        if (classFile != null) {
            out.write(classFile);
        }
    }

    /** Empty if the bytes are damaged, or made for another key. */
    static Optional<StaticsCache.Content> read(String key, byte[] bytes) throws IOException {
        Optional<DataInputStream> found = CacheFile.read(key, bytes);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = names(found.get());
        return Optional.of(new StaticsCache.Content(memory(found.get(), names), entries(found.get(), names)));
    }

    private static List<String> names(DataInputStream in) throws IOException {
        List<String> names = new ArrayList<>();
        for (int n = in.readInt(); n > 0; n--) {
            names.add(in.readUTF());
        }
        return names;
    }

    private static ClassPathFiles.Memory memory(DataInputStream in, List<String> names) throws IOException {
        String classPath = text(in);
        List<ClassPathFiles.Place> places = new ArrayList<>();
        for (int n = in.readInt(); n > 0; n--) {
            places.add(new ClassPathFiles.Place(in.readUTF(), in.readLong(), in.readLong()));
        }
        Map<String, ClassPathFiles.InJar> found = new HashMap<>();
        for (int n = in.readInt(); n > 0; n--) {
            found.put(names.get(in.readInt()), new ClassPathFiles.InJar(in.readInt(), in.readLong()));
        }
        return new ClassPathFiles.Memory(classPath, places, found);
    }

    private static Map<String, StaticsCache.Entry> entries(DataInputStream in, List<String> names)
            throws IOException {
        Map<String, StaticsCache.Entry> entries = new HashMap<>();
        for (int n = in.readInt(); n > 0; n--) {
            entries.put(names.get(in.readInt()), entry(in, names));
        }
        return entries;
    }

    private static StaticsCache.Entry entry(DataInputStream in, List<String> names) throws IOException {
        long original = in.readLong();
        Map<String, Long> depends = new LinkedHashMap<>();
        for (int n = in.readInt(); n > 0; n--) {
            depends.put(names.get(in.readInt()), in.readLong());
        }
        return new StaticsCache.Entry(original, depends, bytes(in), bytes(in), gaps(in), text(in));
    }

    private static List<String> gaps(DataInputStream in) throws IOException {
        List<String> gaps = new ArrayList<>();
        for (int n = in.readInt(); n > 0; n--) {
            gaps.add(in.readUTF());
        }
        return List.copyOf(gaps);
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(Objects.requireNonNull(bytes(in)), StandardCharsets.UTF_8);
    }

    private static byte @Nullable [] bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        return length < 0 ? null : in.readNBytes(length);
    }
}
