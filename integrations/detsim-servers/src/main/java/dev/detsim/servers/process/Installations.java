package dev.detsim.servers.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.servers.common.Programs;
import dev.detsim.servers.common.ServerException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Finds the programs of servers. Call it outside the simulation.
 *
 * @param selected the programs and directories that the option lists
 * @param usual    the other directories to search
 */
public record Installations(List<Path> selected, List<Path> usual) {
    /** The option that lists programs and directories. */
    public static final String PROPERTY = "detsim.servers";
    /** A linker puts the build ID near the start of a program. */
    private static final int DIGESTED_BYTES = 1 << 16;

    /** Returns the places that this JVM's options and environment name. */
    public static Installations ofThisMachine() {
        var usual = new ArrayList<>(Programs.searchPath());
        Programs.ofConda().ifPresent(usual::add);
        usual.addAll(
                Programs.split("/usr/local/bin:/usr/local/sbin:/usr/local/mysql/bin:/usr/bin:/usr/sbin:/usr/libexec"));
        return new Installations(Programs.split(Programs.option(PROPERTY)), usual);
    }

    /** Returns all programs with this name, the most wanted first. A name with a slash is a path. A selected program hides the usual ones. */
    List<Path> all(String name) {
        var candidates = new ArrayList<Path>();
        for (Path entry : selected) {
            if (!Files.exists(entry)) { // A ServerException would make a container fall back to Docker.
                throw new IllegalArgumentException(PROPERTY + " lists [" + entry + "], which does not exist:"
                        + " expected programs or their directories, separated by colons");
            }
            Stream.of("", "bin", "sbin", "scripts").map(directory -> entry.resolve(directory).resolve(name))
                    .forEach(candidates::add);
            if (entry.endsWith(name)) {
                candidates.add(entry);
            }
        }
        if (candidates.stream().noneMatch(Files::isRegularFile)) {
            usual.forEach(directory -> candidates.add(directory.resolve(name)));
        }
        return (name.contains("/") ? Stream.of(Path.of(name)) : candidates.stream()).filter(Files::isRegularFile)
                .filter(Files::isExecutable).map(Path::toAbsolutePath).distinct().toList();
    }

    /** Returns the most wanted program with this name. */
    public Path find(String name) throws ServerException {
        return all(name).stream().findFirst().orElseThrow(() -> new ServerException("the program [" + name
                + "] was not found: install it, or add its path to " + PROPERTY));
    }

    /** Returns a program's name with a checksum that identifies its build. */
    public static String buildOf(Path program) throws IOException {
        try (InputStream in = Files.newInputStream(program)) {
            var checksum = new CRC32();
            checksum.update(in.readNBytes(DIGESTED_BYTES));
            checksum.update(Long.toString(Files.size(program)).getBytes(UTF_8));
            return program.getFileName().toString().replaceAll("[^\\w.-]", "_") + "@"
                    + Long.toHexString(checksum.getValue());
        }
    }
}
