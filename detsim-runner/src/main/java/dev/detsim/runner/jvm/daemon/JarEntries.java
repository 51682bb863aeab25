package dev.detsim.runner.jvm.daemon;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Lets a daemon treat a jar of the project's own modules like a directory. The path of an entry is {@code x.jar!/name}, and {@code x.jar!}
 * stands for all entries.
 */
final class JarEntries {
    private static final String MARK = "!";

    private JarEntries() {
    }

    /** Returns the path that stands for all entries of a jar. */
    static String root(String jar) {
        return jar + MARK;
    }

    /** Returns the path of an entry. */
    static String path(String jar, String name) {
        return root(jar) + "/" + name;
    }

    /** Returns the jar of an entry; empty for any other path. */
    static Optional<Path> jarOf(Path path) {
        for (var root = path; root != null; root = root.getParent()) {
            String name = root.toString();
            if (name.endsWith(MARK) && Files.isRegularFile(withoutMark(name))) {
                return Optional.of(withoutMark(name));
            }
        }
        return Optional.empty();
    }

    private static Path withoutMark(String root) {
        return Path.of(root.substring(0, root.length() - MARK.length()));
    }

    private static String nameOf(Path jar, Path entry) {
        String rest = entry.toString().substring(root(jar.toString()).length());
        return rest.isEmpty() ? rest : rest.substring(1);
    }

    /** Returns a version that stays if a build packs the same content again. */
    static String version(Path jar, Path entry) throws IOException {
        String name = nameOf(jar, entry);
        try (var zip = new ZipFile(jar.toFile())) {
            if (name.isEmpty()) {
                return FileVersions.checksum(zip.stream().map(each -> each.getName() + " " + version(each))
                        .collect(Collectors.joining("\n")).getBytes(StandardCharsets.UTF_8));
            }
            return Optional.ofNullable(zip.getEntry(name)).map(JarEntries::version).orElse("absent");
        }
    }

    /** Does the same for an entry of an open jar. */
    static String version(ZipEntry entry) {
        return entry.getSize() + " " + entry.getCrc();
    }
}
