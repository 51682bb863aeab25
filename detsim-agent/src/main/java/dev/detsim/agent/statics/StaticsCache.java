package dev.detsim.agent.statics;

import dev.detsim.agent.AtomicFile;
import dev.detsim.agent.cache.CacheFile;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rewritten classes of applications, kept for the next JVM. For each build of the agent, there is one file for each jar's content, which all
 * projects share, and one for the other classes of each working directory. An entry holds as long as the class file and those of the classes that
 * its rewriting depended on are the same. A file appears whole; of JVMs that end at once, the last one's stays.
 */
public final class StaticsCache {
    private static final String OF_JAR = "jar-";
    /** Maximum number of bytes in the files of all jars. */
    private static final long JAR_BYTES = 1L << 30;

    private final @Nullable Path file;
    private final String build;
    private final String key;
    private final Consumer<String> log;
    private final Map<String, Entry> entries;
    private final ClassPathFiles.Memory memory;
    /** The caches of the jars that this JVM has loaded classes from, by their paths. */
    private final Map<String, StaticsCache> jars = new ConcurrentHashMap<>();
    private @Nullable ClassPathFiles classPath;
    private volatile boolean changed;

    private StaticsCache(@Nullable Path file, String build, String key, Consumer<String> log) {
        this.file = file;
        this.build = build;
        this.key = key;
        this.log = log;
        Content content = file == null ? Content.NONE : read(file, key, log);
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
        return new StaticsCache(null, "", "", message -> {
        });
    }

    /** The cache in a directory, empty if its file is damaged or made by another build. */
    public static StaticsCache open(Path directory, String agentDigest, Consumer<String> log) {
        return open(directory, "statics-", agentDigest + "|" + System.getProperty("java.vm.version"),
                System.getProperty("user.dir"), log);
    }

    private static StaticsCache open(Path directory, String prefix, String build, String source, Consumer<String> log) {
        String key = build + "|" + source;
        String name = prefix + Long.toHexString(Fingerprints.of(key.getBytes(StandardCharsets.UTF_8))) + ".cache";
        return new StaticsCache(directory.resolve(name), build, key, log);
    }

    /** Returns the cache for the classes of a jar. It is this one if the path is empty or cannot be read, as on a simulated disk. */
    StaticsCache of(String jar) {
        if (file == null || jar.isEmpty()) {
            return this;
        }
        StaticsCache known = jars.get(jar);
        if (known == null) {
            String content = Fingerprints.ofJar(jar);
            known = content.isEmpty() ? this
                    : open(Objects.requireNonNull(file.getParent()), OF_JAR, build, content, log);
            known = Objects.requireNonNullElse(jars.putIfAbsent(jar, known), known);
        }
        return known;
    }

    /** It uses no channel, because a simulated thread may be loading a class. */
    private static Content read(Path file, String key, Consumer<String> log) {
        if (!file.toFile().exists()) {
            return Content.NONE;
        }
        try (var in = new FileInputStream(file.toFile())) {
            Optional<Content> read = StaticsFormat.read(key, in.readAllBytes());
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
        if (file == null) {
            return;
        }
        try {
            boolean hasGrown = false;
            for (StaticsCache jar : jars.values()) {
                hasGrown |= jar != this && jar.storeOfJar();
            }
            if (hasChanged()) {
                changed = false;
                AtomicFile.write(file, StaticsFormat.write(key, content()));
            }
            if (hasGrown) {
                CacheFile.limit(Objects.requireNonNull(file.getParent()), OF_JAR, JAR_BYTES);
            }
        } catch (IOException e) {
            log.accept("cache [" + file + "] not stored: " + e);
        }
    }

    /** Returns whether it has written the file. It keeps what other JVMs have added meanwhile, and marks the file as used. */
    private boolean storeOfJar() throws IOException {
        Path own = Objects.requireNonNull(file);
        boolean wasChanged = changed;
        changed = false;
        if (wasChanged) {
            Map<String, Entry> all = new TreeMap<>(read(own, key, log).entries());
            all.putAll(entries);
            AtomicFile.write(own, StaticsFormat.write(key, new Content(ClassPathFiles.Memory.NONE, all)));
        } else {
            own.toFile().setLastModified(System.currentTimeMillis());
        }
        return wasChanged;
    }
}
