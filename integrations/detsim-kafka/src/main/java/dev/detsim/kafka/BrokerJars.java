package dev.detsim.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.access.WorldAccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The broker's jars, which this module carries as resources so that they stay off the test's class path. They are unpacked into detsim's cache
 * directory: a temporary one would give the broker another class path in each JVM.
 */
final class BrokerJars {
    static final String MAIN = "dev.detsim.kafka.broker.Broker";
    private static final String MAIN_FILE = MAIN.replace('.', '/') + ".class";
    private static final String LOGGING = "simplelogger.properties";
    /** Not "classes": the agent takes the jars near a directory of that name for the project's own code. */
    private static final String LAUNCHER = "launcher";
    /** Tells the agent to insert no scheduling points into the jars beside it. */
    private static final String MARKER = "lib/detsim-not-under-test";
    private static Path @Nullable [] unpacked;

    /** The broker's jars cannot be provided on this machine. */
    static final class UnpackException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        UnpackException(String message, Exception cause) {
            super(message, cause);
        }
    }

    private BrokerJars() {
    }

    static Path[] classPath(WorldAccess world) {
        try {
            return world.call(BrokerJars::unpackOnce);
        } catch (Exception e) {
            throw new UnpackException(
                    "cannot unpack Kafka's jars: " + e
                            + ". Set DETSIM_AGENT_CACHE to a writable directory with 100 MB of free space",
                    e);
        }
    }

    private static synchronized Path[] unpackOnce() throws IOException {
        if (unpacked == null) {
            unpacked = unpack(cacheDirectory(System.getenv(), System.getProperty("user.home")));
        }
        return unpacked.clone();
    }

    /** For a user ID without a name, the JDK gives the home directory as "?", which must not become a directory of the project. */
    static Path cacheDirectory(Map<String, String> environment, String userHome) throws IOException {
        String named = OptionLookup.text(environment, "DETSIM_AGENT_CACHE");
        if (!named.isBlank()) {
            return Path.of(named);
        }
        return Stream.of(Path.of(environment.getOrDefault("XDG_CACHE_HOME", "")), Path.of(userHome, ".cache"),
                Path.of(environment.getOrDefault("HOME", ""), ".cache")).filter(Path::isAbsolute).findFirst()
                .orElseThrow(
                        () -> new IOException("the home directory is [" + userHome + "]: expected an absolute path"))
                .resolve("detsim");
    }

    static Path[] unpack(Path cache) throws IOException {
        byte[] index = read("jars.txt");
        var checksum = new CRC32();
        checksum.update(index);
        checksum.update(read("/" + MAIN_FILE));
        checksum.update(read(LOGGING));
        Path directory = cache.resolve("kafka-" + Long.toHexString(checksum.getValue()));
        copy("/" + MAIN_FILE, directory.resolve(LAUNCHER).resolve(MAIN_FILE), directory);
        copy(LOGGING, directory.resolve(LAUNCHER).resolve(LOGGING), directory);
        copy(MARKER, directory.resolve(MARKER), directory);
        for (String jar : List.of(new String(index, UTF_8).strip().split(","))) {
            copy(jar, directory.resolve(jar), directory);
        }
        return new Path[] {directory.resolve(LAUNCHER), directory.resolve("lib/*")};
    }

    /** Other JVMs may do the same at the same time, so a file appears only when it is complete. */
    private static void copy(String resource, Path to, Path scratch) throws IOException {
        if (Files.notExists(to)) {
            Files.createDirectories(to.getParent());
            Path partial = Files.write(Files.createTempFile(scratch, "unpacking", ""), read(resource));
            Files.move(partial, to, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static byte[] read(String resource) throws IOException {
        try (InputStream in = BrokerJars.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IOException("detsim-kafka lacks the resource [" + resource + "]; build it with Maven");
            }
            return in.readAllBytes();
        }
    }
}
