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
 * The classes of one JDK build that one build of the agent has rewritten so far. A JVM keeps its whole file on the heap, so the classes with the
 * race detector's hooks have a file of their own. A JVM with those hooks appends to both files, because one form is made from the other.
 */
public final class JdkCache implements CacheFile.Reader {
    /** No class has this name, or one with the next prefix. */
    private static final String HASHES = ";hashes";
    /** The prefix of the lists of startup classes, one for each kind of {@link Linking}. */
    private static final String STARTUP = ";startup ";

    private final CacheFile file;
    /** The cache without the race detector's hooks, which is only written; null if this is that cache. */
    private final @Nullable JdkCache plain;
    private final String startupName;
    private final Map<String, JdkClass> classes = new ConcurrentHashMap<>(4096);
    /** The classes that are not in the file yet. */
    private final Map<String, JdkClass> unsaved = new ConcurrentHashMap<>();
    private volatile long @Nullable [] hashes;
    private volatile String @Nullable [] startupClasses;

    JdkCache(CacheFile file, @Nullable CacheFile ofPlain, Linking linking) {
        this.file = file;
        this.plain = ofPlain == null ? null : new JdkCache(ofPlain, null, linking);
        this.startupName = STARTUP + linking.name();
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
        } else if (name.equals(startupName)) {
            byte[] names = new byte[value.remaining()];
            value.get(names);
            startupClasses = new String(names, UTF_8).split(";", -1);
        } else if (!name.startsWith(STARTUP)) {
            classes.putIfAbsent(name, new JdkClass(value));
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
        if (classes.putIfAbsent(name, used) == null) {
            unsaved.put(name, used);
            if (plain != null) {
                plain.unsaved.put(name, withoutRaceHooks);
            }
        }
    }

    /** Writes the added classes, except those that another JVM has stored meanwhile. */
    public void store() {
        if (unsaved.isEmpty()) {
            return;
        }
        refresh();
        appendUnsaved();
        if (plain != null) {
            plain.appendUnsaved();
        }
    }

    private void appendUnsaved() {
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
        if (plain != null) {
            plain.file.append(startupName, value);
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
        if (plain != null) {
            plain.putHashes(read);
        }
    }

    /** Returns the number of classes. */
    public int size() {
        return classes.size();
    }
}
