package dev.detsim.agent.classfile;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A checksum of a class file's constants, supertypes, members and bytecode.
 *
 * <p>For a retransformation, the JVM rebuilds the class file of a loaded class, with its methods and attributes in another order. The digest
 * ignores that order and all attributes except {@code Code}. It therefore equals that of the file from which the class was loaded, unless
 * another agent has changed the class, or the JVM has added constants.
 */
public final class CodeDigest {
    private static final int MEMBER_HEAD = 6;
    private static final int ATTRIBUTE_HEAD = 6;
    /** Length of {@code max_stack} and {@code max_locals}, which the JVM can report differently. */
    private static final int SIZES = 4;
    private static final int HANDLER = 8;

    private final byte[] classFile;
    private final ConstantPool pool;
    private final CRC32 high = new CRC32();
    private final CRC32C low = new CRC32C();
    private int at;

    private CodeDigest(byte[] classFile) {
        this.classFile = classFile;
        pool = new ConstantPool(classFile);
    }

    /** Returns the digest of a class file (JVMS 4.1). */
    public static long of(byte[] classFile) {
        var reader = new CodeDigest(classFile);
        return reader.head() + reader.members() + reader.members();
    }

    private long head() {
        int interfaces = pool.end() + 6;
        at = interfaces + 2 + 2 * pool.u2(interfaces);
        add(0, at);
        return finish();
    }

    private long members() {
        int count = pool.u2(at);
        at += 2;
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += member();
        }
        return sum;
    }

    private long member() {
        add(at, at + MEMBER_HEAD);
        int attributes = pool.u2(at + MEMBER_HEAD);
        at += MEMBER_HEAD + 2;
        for (int i = 0; i < attributes; i++) {
            if (pool.utf8(pool.u2(at)).equals("Code")) {
                int code = at + ATTRIBUTE_HEAD + SIZES;
                int handlers = code + 4 + pool.u4(code);
                add(code, handlers + 2 + HANDLER * pool.u2(handlers));
            }
            at += ATTRIBUTE_HEAD + pool.u4(at + 2);
        }
        return finish();
    }

    private void add(int from, int to) {
        high.update(classFile, from, to - from);
        low.update(classFile, from, to - from);
    }

    private long finish() {
        long digest = high.getValue() << 32 | low.getValue();
        high.reset();
        low.reset();
        return digest;
    }
}
