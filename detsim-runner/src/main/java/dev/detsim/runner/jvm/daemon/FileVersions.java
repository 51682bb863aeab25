package dev.detsim.runner.jvm.daemon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Texts that differ if a file has changed. {@link #content} also takes {@link JarEntries}. */
final class FileVersions {
    /** A larger file is compared by its date. */
    private static final long LARGEST_READ = 1 << 20;

    private FileVersions() {
    }

    /** Returns a version that changes when a file is written or replaced. */
    static String stamp(Path file) throws IOException {
        return Files.exists(file) ? stamp(Files.readAttributes(file, BasicFileAttributes.class)) : "absent";
    }

    /** Does the same for a file whose attributes are known. */
    static String stamp(BasicFileAttributes attributes) {
        return attributes.fileKey() + (attributes.isDirectory() ? ""
                : " " + attributes.size() + " " + attributes.lastModifiedTime().toInstant());
    }

    /** Returns a version that stays if a build copies the same file again. */
    static String content(Path file) {
        try {
            var jar = JarEntries.jarOf(file);
            if (jar.isPresent()) {
                return JarEntries.version(jar.get(), file);
            } else if (!Files.isRegularFile(file)) {
                return Files.isDirectory(file) ? "directory" : Files.exists(file) ? "special" : "absent";
            } else if (Files.size(file) > LARGEST_READ) {
                return stamp(file);
            }
            return checksum(Files.readAllBytes(file));
        } catch (IOException e) {
            return "unreadable";
        }
    }

    /** Returns a version that also has what a simulated disk shows of a link and of permissions. */
    static String entry(Path file) {
        try {
            return (Files.isSymbolicLink(file) ? Files.readSymbolicLink(file) + " " : "")
                    + (Files.isExecutable(file) ? "x " : "") + content(file);
        } catch (IOException e) {
            return "unreadable";
        }
    }

    /** Returns the length of some bytes, and two checksums. */
    static String checksum(byte[] bytes) {
        var one = new CRC32();
        one.update(bytes);
        var other = new CRC32C();
        other.update(bytes);
        return bytes.length + " " + one.getValue() + " " + other.getValue();
    }

    /** Returns a version that changes with the names in a directory. */
    static String listing(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? "unreadable" : String.join("/", Arrays.stream(names).sorted().toList());
    }
}
