package dev.detsim.agent.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The classes of one JDK build that one build of the agent has rewritten so far. JVMs with and without the race detector's hooks share the
 * file. Those with the hooks store both forms of a class, because one is made from the other.
 */
public final class JdkCache implements CacheFile.Reader {
    /** The prefix of the records of JVMs with the race detector's hooks. No class name has it, or one of the other two names. */
    private static final String WITH_RACE_HOOKS = ".";
    private static final String HASHES = ";hashes";
    /** The prefix of the lists of startup classes, one for each kind of {@link Linking}. */
    private static final String STARTUP = ";startup ";

    private final CacheFile file;
    private final boolean hasRaceHooks;
    private final String startupName;
    private final Map<String, JdkClass> plain = new ConcurrentHashMap<>(4096);
    /** The classes in the form that this JVM uses. */
    private final Map<String, JdkClass> classes;
    /** The classes that are not in the file yet, by the names of their records. */
    private final Map<String, JdkClass> unsaved = new ConcurrentHashMap<>();
    private volatile long @Nullable [] hashes;
    private volatile String @Nullable [] startupClasses;

    JdkCache(CacheFile file, boolean hasRaceHooks, Linking linking) {
        this.file = file;
        this.hasRaceHooks = hasRaceHooks;
        this.startupName = STARTUP + linking.name();
        this.classes = hasRaceHooks ? new ConcurrentHashMap<>(4096) : plain;
    }

    @Override
    public void accept(String name, ByteBuffer value) {
        unsaved.remove(name);
        if (name.equals(HASHES)) {
            long[] read = new long[value.remaining() / Long.BYTES];
            for (int i = 0; i < read.length; i++) {
                read[i] = value.getLong();
            }
            hashes = read;
        } else if (name.contains(STARTUP)) {
            if (name.endsWith(startupName) && name.startsWith(WITH_RACE_HOOKS) == hasRaceHooks) {
                byte[] names = new byte[value.remaining()];
                value.get(names);
                startupClasses = new String(names, UTF_8).split(";", -1);
            }
        } else if (!name.startsWith(WITH_RACE_HOOKS)) {
            plain.put(name, new JdkClass(value));
        } else if (hasRaceHooks) {
            classes.put(name.substring(WITH_RACE_HOOKS.length()), new JdkClass(value));
        }
    }

    /** Returns a class by its internal name, or null if this JVM knows no rewriting of it. */
    public @Nullable JdkClass get(String name) {
        return classes.get(name);
    }

    /** Reads what other JVMs have stored meanwhile. */
    void refresh() {
        file.readNew(this);
    }

    /** Adds a class without the race detector's hooks, and in the form that this JVM uses. Does no I/O. */
    public void put(String name, JdkClass withoutRaceHooks, JdkClass used) {
        if (plain.putIfAbsent(name, withoutRaceHooks) == null) {
            unsaved.put(name, withoutRaceHooks);
        }
        if (hasRaceHooks && classes.putIfAbsent(name, used) == null) {
            unsaved.put(WITH_RACE_HOOKS.concat(name), used);
        }
    }

    /** Writes the added classes, except those that another JVM has stored meanwhile. */
    public void store() {
        if (unsaved.isEmpty()) {
            return;
        }
        refresh();
        Map<String, byte[]> values = new LinkedHashMap<>();
        for (String name : new ArrayList<>(unsaved.keySet())) {
            JdkClass added = unsaved.remove(name);
            if (added != null) {
                values.put(name, added.encoded());
            }
        }
        file.append(values);
    }

    /** Returns whether the cache still has all classes that were passed to {@link #putStartupClasses}. */
    public boolean hasStartupClasses() {
        String[] names = startupClasses;
        return names != null && classes.keySet().containsAll(Arrays.asList(names));
    }

    /** Stores the names of the classes without which no further class can be rewritten while it is loaded. */
    public void putStartupClasses(Collection<String> names) {
        store();
        byte[] value = String.join(";", names).getBytes(UTF_8);
        file.append(startupName, value);
        if (hasRaceHooks) {
            file.append(WITH_RACE_HOOKS + startupName, value);
        }
    }

    /** Returns whether the cache has all that can be known of the hashes of classes. The JDK may have no archive. */
    public boolean hasHashes() {
        long[] known = hashes;
        return known != null && (known.length > 0 || !ArchiveProbe.hasArchive());
    }

    /** Returns the identity hashes of the classes in the JDK's archive; empty if they could not be read. */
    public long[] hashes() {
        long[] known = hashes;
        return known == null ? new long[0] : known;
    }

    void putHashes(long[] read) {
        hashes = read;
        ByteBuffer value = ByteBuffer.allocate(read.length * Long.BYTES);
        for (long hash : read) {
            value.putLong(hash);
        }
        file.append(HASHES, value.array());
    }

    /** Returns the number of classes. */
    public int size() {
        return classes.size();
    }
}
