package dev.detsim.agent.cache;

import dev.detsim.agent.classfile.CodeDigest;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32C;

/** The rewritten classes of one JDK build by one build of the agent. Immutable. */
public final class JdkCache {
    private final byte[] bytes;
    private final int begin;
    private final Map<String, Entry> entries;
    private final long[] unchanged;
    private final long[] hashes;

    /** The position of a rewritten class after the beginning, and what identifies its original. */
    record Entry(int originalLength, int originalChecksum, long originalCode, int offset, int length) {
    }

    /** With the identities of the classes that stay as they are, in ascending order, and the hashes of those in the archive. */
    JdkCache(byte[] bytes, int begin, Map<String, Entry> entries, long[] unchanged, long[] hashes) {
        this.bytes = bytes;
        this.begin = begin;
        this.entries = entries;
        this.unchanged = unchanged;
        this.hashes = hashes;
    }

    /** Whether the class is rewritten. */
    public boolean knows(String className) {
        return entries.containsKey(className);
    }

    /** Returns the internal names of the rewritten classes. */
    public Set<String> names() {
        return Collections.unmodifiableSet(entries.keySet());
    }

    /** Whether these bytes are the ones from which the class was rewritten; another agent may have changed them. */
    public boolean isOriginal(String className, byte[] classFile) {
        Entry entry = entries.get(className);
        return entry != null && entry.originalLength() == classFile.length
                && entry.originalChecksum() == checksum(classFile, 0, classFile.length);
    }

    /** Returns whether a class file that the JVM has rebuilt from a loaded class has the code from which the class was rewritten. */
    public boolean hasOriginalCode(String className, byte[] classFile) {
        Entry entry = entries.get(className);
        return entry != null && CodeDigest.matches(entry.originalCode(), classFile);
    }

    /** Whether these bytes were looked at when the cache was made, and nothing in them is to be rewritten. */
    public boolean isUnchanged(String className, byte[] classFile) {
        return Arrays.binarySearch(unchanged, identity(className, classFile)) >= 0;
    }

    static long identity(String className, byte[] classFile) {
        return (long) className.hashCode() << 32 | Integer.toUnsignedLong(checksum(classFile, 0, classFile.length));
    }

    /** The rewritten form of a known class. */
    public byte[] rewritten(String className) {
        Entry entry = Objects.requireNonNull(entries.get(className), className);
        int from = begin + entry.offset();
        return Arrays.copyOfRange(bytes, from, from + entry.length());
    }

    /**
     * The identity hashes of the classes in the JDK's archive; empty if they could not be read.
     */
    public long[] hashes() {
        return hashes;
    }

    /** Whether it tells all that can be known of the hashes of classes: there may be no archive. */
    public boolean hasHashes() {
        return hashes.length > 0 || !JdkClasses.hasArchive();
    }

    /** The number of classes. */
    public int size() {
        return entries.size();
    }

    static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
