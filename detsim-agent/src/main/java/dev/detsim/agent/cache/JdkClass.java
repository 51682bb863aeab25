package dev.detsim.agent.cache;

import dev.detsim.agent.classfile.CodeDigest;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What the agent has made of one class of the JDK. Immutable. */
public final class JdkClass {
    /** The length, checksum and code digest of the original, which precede the rewritten class file. */
    private static final int HEADER = 16;
    /** A class that is generated at run time, and so has no class file in the JDK's image. */
    public static final JdkClass GENERATED = of(new byte[0], null);

    private final byte[] bytes;
    private final int start;
    private final int end;
    private final int originalLength;
    private final int originalChecksum;
    private final long originalCode;

    JdkClass(ByteBuffer value) {
        bytes = value.array();
        start = value.arrayOffset() + value.position();
        end = start + value.remaining();
        originalLength = value.getInt();
        originalChecksum = value.getInt();
        originalCode = value.getLong();
    }

    /** Describes a class file and its rewritten form, which is null if nothing changes. */
    public static JdkClass of(byte[] original, byte @Nullable [] rewritten) {
        ByteBuffer value = ByteBuffer.allocate(HEADER + (rewritten == null ? 0 : rewritten.length))
                .putInt(original.length).putInt(CacheFile.checksum(original, 0, original.length));
        if (rewritten != null) {
            value.putLong(CodeDigest.of(original)).put(rewritten);
        }
        return new JdkClass(value.rewind());
    }

    /** Returns the value for the cache file. */
    byte[] encoded() {
        return Arrays.copyOfRange(bytes, start, end);
    }

    /** Returns whether the rewriting changes the class. */
    public boolean isChanged() {
        return end > start + HEADER;
    }

    /** Returns whether this is the class file of the JDK's image. Another agent may have changed it. */
    public boolean isOriginal(byte[] classFile) {
        return originalLength == classFile.length
                && originalChecksum == CacheFile.checksum(classFile, 0, classFile.length);
    }

    /** Returns whether a class file that the JVM has rebuilt from a loaded class has the original code. Only for a changed class. */
    public boolean hasOriginalCode(byte[] classFile) {
        return CodeDigest.matches(originalCode, classFile);
    }

    /** Returns the class file of a changed class. */
    public byte[] rewritten() {
        return Arrays.copyOfRange(bytes, start + HEADER, end);
    }
}
