package dev.detsim.agent.statics;

import dev.detsim.agent.cache.CacheFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rewritten classes of applications, kept for the next JVM in one file for each working directory and build of the agent. An
 * entry holds as long as the class file and those of the classes that its rewriting depended on are the same. The file
 * appears whole; of JVMs that end at once, the last one's stays.
 */
public final class StaticsCache {
    private final @Nullable Path file;
    private final String key;
    private final Consumer<String> log;
    private final Map<String, Entry> entries;
    private final ClassPathFiles.Memory memory;
    private @Nullable ClassPathFiles classPath;
    private volatile boolean changed;

    private StaticsCache(@Nullable Path file, String key, Consumer<String> log, Content content) {
        this.file = file;
        this.key = key;
        this.log = log;
        this.entries = new ConcurrentHashMap<>(content.entries());
        this.memory = content.memory();
    }

    /** The content of the file. */
    record Content(ClassPathFiles.Memory memory, Map<String, Entry> entries) {
        static final Content NONE = new Content(ClassPathFiles.Memory.NONE, Map.of());
    }

    /**
     * A class.
     *
     * @param original  the fingerprint of the class file
     * @param depends   the fingerprints of the classes on which the rewriting depended
     * @param classFile the rewritten class, or null if nothing changes
     * @param holder    the class of its holders, or null if it has none
     * @param gaps      notes on what the rewriting left out
     * @param siteNames the names of its scheduling points
     */
    record Entry(long original, Map<String, Long> depends, byte @Nullable [] classFile, byte @Nullable [] holder,
            List<String> gaps, String siteNames) {
        boolean isOf(byte[] original) {
            return this.original == Fingerprints.of(original);
        }
    }

    /** A cache that lives as long as the JVM. */
    public static StaticsCache inMemory() {
        return new StaticsCache(null, "", message -> {
        }, Content.NONE);
    }

    /** The cache in a directory, empty if its file is damaged or made by another build. */
    public static StaticsCache open(Path directory, String agentDigest, Consumer<String> log) {
        String key = agentDigest + "|" + System.getProperty("java.vm.version") + "|" + System.getProperty("user.dir");
        Path file = directory.resolve(
                "statics-" + Long.toHexString(Fingerprints.of(key.getBytes(java.nio.charset.StandardCharsets.UTF_8)))
                        + ".cache");
        return new StaticsCache(file, key, log, read(file, key, log));
    }

    private static Content read(Path file, String key, Consumer<String> log) {
        if (!Files.exists(file)) {
            return Content.NONE;
        }
        try {
            Optional<Content> read = StaticsFormat.read(key, Files.readAllBytes(file));
            if (read.isEmpty()) {
                log.accept("cache [" + file + "] is damaged or belongs to another build, so its classes are rewritten"
                        + " again");
            }
            return read.orElse(Content.NONE);
        } catch (IOException e) {
            log.accept("cache [" + file + "] cannot be read, so its classes are rewritten again: " + e);
            return Content.NONE;
        }
    }

    /** The entry of a class that still holds, or null. */
    @Nullable
    Entry find(String name, byte[] classFile, ToLongFunction<String> fingerprints) {
        Entry entry = entries.get(name);
        return entry != null && entry.isOf(classFile) && holds(entry, fingerprints) ? entry : null;
    }

    private static boolean holds(Entry entry, ToLongFunction<String> fingerprints) {
        for (Map.Entry<String, Long> other : entry.depends.entrySet()) {
            if (fingerprints.applyAsLong(other.getKey()) != other.getValue()) {
                return false;
            }
        }
        return true;
    }

    /** Keeps what was made of a class. */
    Entry put(String name, byte[] classFile, Set<String> asked, ToLongFunction<String> fingerprints,
            StaticsRewriter.Rewritten made) {
        Map<String, Long> depends = new TreeMap<>();
        asked.forEach(other -> depends.put(other, fingerprints.applyAsLong(other)));
        Entry entry = new Entry(Fingerprints.of(classFile), depends, made.classFile(), made.holder(), made.gaps(),
                made.siteNames());
        entries.put(name, entry);
        changed = true;
        return entry;
    }

    /** The class path, which is looked at when it is first asked for: under Surefire it is set after the agent has started. */
    synchronized ClassPathFiles classPath() {
        ClassPathFiles known = classPath;
        if (known == null) {
            known = new ClassPathFiles(System.getProperty("java.class.path"), memory);
            classPath = known;
        }
        return known;
    }

    private synchronized boolean hasChanged() {
        return changed || classPath != null && classPath.hasChanged();
    }

    /** The content for the file. It includes where the classes are that the classes rewritten in this JVM depend on. */
    private Content content() {
        ClassPathFiles files = classPath();
        entries.values().forEach(entry -> entry.depends.keySet().forEach(files::inJar));
        return new Content(files.memory(), new TreeMap<>(entries));
    }

    /** The number of classes. */
    public int size() {
        return entries.size();
    }

    /** Writes what is new; to be called when the JVM ends. A full disk costs time at the next start, nothing else. */
    public void store() {
        if (file == null || !hasChanged()) {
            return;
        }
        try {
            CacheFile.store(file, StaticsFormat.write(key, content()));
        } catch (IOException e) {
            log.accept("cache [" + file + "] not stored: " + e);
        }
    }
}
