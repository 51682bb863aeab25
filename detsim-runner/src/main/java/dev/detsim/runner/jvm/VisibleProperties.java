package dev.detsim.runner.jvm;

import dev.detsim.core.process.Region;
import dev.detsim.core.process.Settings;
import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.jvm.launch.JvmArguments;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The system properties that a simulation inherits, apart from those that describe the JDK and its paths. Values are kept only as short
 * digests, so an instance can be printed.
 *
 * @param digests the digest of each value, by the URL-encoded name of its property
 */
public record VisibleProperties(SortedMap<String, String> digests) {
    private static final String NONE = "none";
    private static final int DIGITS = 4;
    /** A longer digest would confirm a guess of the secret. */
    private static final int DIGITS_OF_SECRET = 2;

    /** Collects the properties of this JVM. A plain test also sees the {@code user.} properties on the command line. */
    public static VisibleProperties of(Properties system, boolean isPlainTest) {
        var arguments = isPlainTest ? ManagementFactory.getRuntimeMXBean().getInputArguments() : List.<String>of();
        var digests = new TreeMap<String, String>();
        for (String name : system.stringPropertyNames()) {
            String value = system.getProperty(name, "");
            boolean isVisible = Settings.isInherited(name)
                    || (name.startsWith("user.") && !value.isEmpty() && arguments.contains("-D" + name + "=" + value));
            if (isVisible && !isUsual(name, value)) {
                digests.put(URLEncoder.encode(name, StandardCharsets.UTF_8), FileNames.hash(name + "=" + value)
                        .substring(0, Secrets.mayHoldSecret(name, value) ? DIGITS_OF_SECRET : DIGITS));
            }
        }
        return new VisibleProperties(digests);
    }

    private static boolean isUsual(String name, String value) {
        return JvmArguments.describesJdk(name) || JvmArguments.describesJvm(name) || name.equals("user.dir")
                || name.startsWith("jdk.module.") || name.matches("sun\\.(os\\..*|std(out|err)\\.encoding)")
                || (name.equals("net.bytebuddy.experimental") && value.equals("true")) // detsim sets it in its own JVMs
                || (name.equals("file.encoding") && value.equals("UTF-8"))
                || value.equals(Region.USUAL.properties().get(name));
    }

    /** Reads the result of {@link #toString}. */
    static VisibleProperties parse(String text) {
        return new VisibleProperties(Stream.of(text.split(",", -1)).map(entry -> entry.split("=", 2))
                .filter(entry -> entry.length == 2)
                .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1], (_, last) -> last, TreeMap::new)));
    }

    /** Names each property that differs from those of an earlier run. */
    Stream<String> differencesFrom(VisibleProperties earlier) {
        return Stream.concat(earlier.digests.keySet().stream(), digests.keySet().stream()).distinct().sorted()
                .filter(name -> !Objects.equals(digests.get(name), earlier.digests.get(name)))
                .map(name -> "the system property " + name + (!digests.containsKey(name) ? " is no longer set"
                        : earlier.digests.containsKey(name) ? " has another value" : " is new"));
    }

    /** Returns the line for a replay that has passed, and had no fingerprint to compare with; empty if there are no properties. */
    public Optional<String> hint() {
        return digests.isEmpty() ? Optional.empty()
                : Optional.of(
                        ("the run could see these system properties: %s. If the seed has failed elsewhere, pass the fingerprint"
                                + " of that report as detsim.fingerprint to see what differs")
                                .formatted(String.join(", ", digests.keySet())));
    }

    @Override
    public String toString() {
        return digests.isEmpty() ? NONE
                : digests.entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining(","));
    }
}
