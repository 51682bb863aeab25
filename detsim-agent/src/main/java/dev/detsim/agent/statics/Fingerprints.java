package dev.detsim.agent.statics;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Checksums of class files, which processors have instructions for. */
public final class Fingerprints {
    private Fingerprints() {
    }

    /** Two checksums, in 64 bits. */
    public static long of(byte[] bytes) {
        CRC32 one = new CRC32();
        one.update(bytes);
        CRC32C other = new CRC32C();
        other.update(bytes);
        return one.getValue() << 32 | other.getValue();
    }

    /**
     * A fingerprint of 63 bits from what the directory of a jar has of a class file. It is used for classes on which
     * another one depends.
     */
    static long brief(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return brief(crc.getValue(), bytes.length);
    }

    /** The same of a class file with this checksum and length. */
    static long brief(long crc, long length) {
        return crc << 32 | length << 1;
    }

    /** Returns the length of a jar and a checksum of its end, where its directory has those of its entries; empty if it cannot be read. */
    static String ofJar(String path) {
        try (var jar = new RandomAccessFile(path, "r")) {
            byte[] end = new byte[(int) Math.min(jar.length(), 1 << 16)];
            jar.seek(jar.length() - end.length);
            jar.readFully(end);
            return jar.length() + "|" + of(end);
        } catch (IOException unreadable) {
            return "";
        }
    }
}
