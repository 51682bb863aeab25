package dev.detsim.agent.classfile;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A checksum of a class file's constants, supertypes, members, bytecode and annotations.
 *
 * <p>For a retransformation, the JVM rebuilds the class file of a loaded class. The methods and attributes have another order, and further
 * constants can follow the original ones. Such a file matches the digest of the original, unless another agent has changed the class.
 */
public final class CodeDigest {
    /** The lowest bits of a digest hold the offset at which the constant pool ends. */
    private static final int LENGTH_BITS = 20;
    private static final long LENGTH_MASK = (1 << LENGTH_BITS) - 1;
    private static final int POOL = 10;
    private static final int MEMBER_HEAD = 6;
    private static final int ATTRIBUTE_HEAD = 6;
    /** Length of {@code max_stack} and {@code max_locals}, which the JVM can report differently. */
    private static final int SIZES = 4;
    private static final int HANDLER = 8;

    private final byte[] classFile;
    private final ConstantPool pool;
    private int at;

    private CodeDigest(byte[] classFile) {
        this.classFile = classFile;
        pool = new ConstantPool(classFile);
    }

    /** Returns the digest of a class file (JVMS 4.1). */
    public static long of(byte[] classFile) {
        var reader = new CodeDigest(classFile);
        return reader.digest((int) Math.min(reader.pool.end(), LENGTH_MASK));
    }

    /** Returns whether a class file is the one with this digest, or has been rebuilt from it. */
    public static boolean matches(long digest, byte[] classFile) {
        var reader = new CodeDigest(classFile);
        int poolEnd = (int) (digest & LENGTH_MASK);
        return poolEnd <= reader.pool.end() && reader.digest(poolEnd) == digest;
    }

    private long digest(int poolEnd) {
        int interfaces = pool.end() + 6;
        at = interfaces + 2 + 2 * pool.u2(interfaces);
        long sum = checksum(POOL, poolEnd) + checksum(pool.end(), at) + members() + members() + attributes();
        return sum & ~LENGTH_MASK | poolEnd;
    }

    private long members() {
        long sum = 0;
        for (int count = next(); count > 0; count--) {
            long head = checksum(at, at + MEMBER_HEAD);
            at += MEMBER_HEAD;
            // The product ties the attributes to their member.
            sum += (head | 1) * (attributes() + head);
        }
        return sum;
    }

    private long attributes() {
        long sum = 0;
        for (int count = next(); count > 0; count--) {
            String name = pool.utf8(pool.u2(at));
            int body = at + ATTRIBUTE_HEAD;
            at = body + pool.u4(at + 2);
            if (name.equals("Code")) {
                int handlers = body + SIZES + 4 + pool.u4(body + SIZES);
                sum += checksum(body + SIZES, handlers + 2 + HANDLER * pool.u2(handlers));
            } else if (name.equals("RuntimeVisibleAnnotations")) {
                sum += checksum(body, at);
            }
        }
        return sum;
    }

    private int next() {
        at += 2;
        return pool.u2(at - 2);
    }

    private long checksum(int from, int to) {
        var high = new CRC32();
        high.update(classFile, from, to - from);
        var low = new CRC32C();
        low.update(classFile, from, to - from);
        return high.getValue() << 32 | low.getValue();
    }
}
