package dev.detsim.agent.statics;

import dev.detsim.agent.cache.CacheFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rewritten classes of applications, kept for the next JVM. For each build of the agent, there is one file for each library's jar, which all
 * projects share, and one for the other classes of each working directory. An entry holds as long as the class file and those of the classes that
 * its rewriting depended on are the same. Each entry is appended to its {@link CacheFile} at once.
 */
public final class StaticsCache implements CacheFile.Reader {
    private static final String OF_JAR = "jar-";
    /** Maximum number of bytes in the files of all jars. */
    private static final long JAR_BYTES = 1L << 30;
    /** The name of the value that tells where the classes of the class path are. No class has this name. */
    private static final String CLASS_PATH = ";classpath";

    private final @Nullable Path directory;
    private final CacheFile file;
    private final String build;
    private final Consumer<String> log;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final Map<String, String> names = new ConcurrentHashMap<>();
    /** The caches of the jars that this JVM has loaded classes from, by their paths. */
    private final Map<String, StaticsCache> jars = new ConcurrentHashMap<>();
    private volatile @Nullable ClassPathFiles classPath;
    private volatile ClassPathFiles.Memory memory = ClassPathFiles.Memory.NONE;
    private volatile boolean hasGrown;

    private StaticsCache(@Nullable Path directory, CacheFile file, String build, Consumer<String> log) {
        this.directory = directory;
        this.file = file;
        this.build = build;
        this.log = log;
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
        Consumer<String> silent = _ -> {
        };
        return new StaticsCache(null, new CacheFile(null, "", silent), "", silent);
    }

    /** The cache in a directory, without the entries that are damaged or made by another build. */
    public static StaticsCache open(Path directory, String agentDigest, Consumer<String> log) {
        return open(directory, "statics-", agentDigest + "|" + System.getProperty("java.vm.version"),
                System.getProperty("user.dir"), log);
    }

    private static StaticsCache open(Path directory, String prefix, String build, String source, Consumer<String> log) {
        String key = build + "|" + source;
        String name = prefix + Long.toHexString(Fingerprints.of(key.getBytes(StandardCharsets.UTF_8))) + ".cache";
        var cache = new StaticsCache(directory, new CacheFile(directory.resolve(name), key, log), build, log);
        cache.file.readNew(cache);
        return cache;
    }

    /** Returns the cache for the classes of a jar. It is this one if the path is empty or cannot be read, as on a simulated disk. */
    StaticsCache of(String jar) {
        if (directory == null || jar.isEmpty()) {
            return this;
        }
        StaticsCache known = jars.get(jar);
        if (known == null) {
            String content = Fingerprints.ofJar(jar);
            known = content.isEmpty() ? this : open(directory, OF_JAR, build, content, log);
            known = Objects.requireNonNullElse(jars.putIfAbsent(jar, known), known);
        }
        return known;
    }

    @Override
    public void accept(String name, ByteBuffer value) {
        if (name.equals(CLASS_PATH)) {
            memory = StaticsFormat.readMemory(value);
        } else {
            entries.put(name, StaticsFormat.readEntry(value, names));
        }
    }

    /** The entry of a class that still holds, or null. */
    @Nullable
    Entry find(String name, byte[] classFile, ToLongFunction<String> fingerprints) {
        Entry entry = findKnown(name, classFile, fingerprints);
        // Another JVM may have rewritten the class meanwhile.
        return entry == null && file.readNew(this) ? findKnown(name, classFile, fingerprints) : entry;
    }

    private @Nullable Entry findKnown(String name, byte[] classFile, ToLongFunction<String> fingerprints) {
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
        file.append(name, StaticsFormat.write(entry));
        hasGrown = true;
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

    /** Forgets what is known of the class path's jars, if one has changed. */
    synchronized void refreshClassPath() {
        ClassPathFiles known = classPath;
        if (known != null && !known.isAsBefore()) {
            classPath = null;
        }
    }

    /** The number of classes. */
    public int size() {
        return entries.size();
    }

    /** Stores where the classes of the class path are, and limits the size of the files; to be called when the JVM or a build ends. */
    public void store() {
        if (directory == null) {
            return;
        }
        boolean haveJarsGrown = false;
        for (StaticsCache jar : jars.values()) {
            if (jar != this) {
                haveJarsGrown |= jar.hasGrown;
                jar.hasGrown = false;
                jar.file.compact();
                jar.file.touch();
            }
        }
        storeClassPath();
        file.compact();
        if (haveJarsGrown) {
            CacheFile.limit(directory, OF_JAR, JAR_BYTES);
        }
    }

    /** It includes the classes that the entries depend on, so that the next JVM opens no jar to check them. */
    private void storeClassPath() {
        if (hasGrown) {
            hasGrown = false;
            entries.values().forEach(entry -> entry.depends.keySet().forEach(classPath()::inJar));
        }
        ClassPathFiles files = classPath;
        if (files != null && files.hasChanged()) {
            file.append(CLASS_PATH, StaticsFormat.write(files.memory()));
        }
    }
}
