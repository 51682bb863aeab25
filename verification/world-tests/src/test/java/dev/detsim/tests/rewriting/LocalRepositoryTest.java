package dev.detsim.tests.rewriting;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jna.Native;
import dev.detsim.tests.LongTest;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every class in the local Maven repository that the JVM verifies without the agent is also verified after rewriting. The property
 * {@code jars} names another directory of jars.
 */
@Tag("slow")
class LocalRepositoryTest {
    /** Jars for each JVM, whose agent keeps all rewritten classes in memory. */
    private static final int BATCH = 120;

    @Test
    void everyClassOfOneJarIsRewrittenAndVerified(@TempDir Path directory) throws Exception {
        var jar = Path.of(Native.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        assertVerified(List.of(jar.toString()), "OWN", true, directory);
    }

    @LongTest(quickForm = "everyClassOfOneJarIsRewrittenAndVerified")
    @ParameterizedTest(name = "{0}, race hooks: {1}")
    @CsvSource({"SHARED, false", "OWN, false", "OWN, true"})
    void everyClassIsRewrittenAndVerified(String level, boolean races, @TempDir Path directory) throws Exception {
        assertVerified(jars(), level, races, directory);
    }

    private static void assertVerified(List<String> jars, String level, boolean races, Path directory)
            throws Exception {
        var list = Files.write(directory.resolve("jars.txt"), jars).toString();
        var options = Stream.concat(AnotherJvm.agent().map(agent -> agent + "=cache=" + directory),
                Stream.of("-Xmx3g", "-Ddev.detsim.seesRaces=" + races)).toList();
        List<String> lines = new ArrayList<>();
        for (var batch : jars.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            lines.addAll(link(options, level, list, batch));
        }
        assertThat(lines).filteredOn(line -> line.startsWith("detsim: ")).isEmpty();
        assertThat(lines).filteredOn(line -> line.startsWith("linked ")).hasSameSizeAs(jars);
        var suspects = rejected(lines).map(line -> line.substring(0, line.lastIndexOf(' '))).distinct().toList();
        assertThat(rejected(lines)).isSubsetOf(rejected(link(List.of(), level, list, suspects)).toList());
        long linked = lines.stream().filter(line -> line.startsWith("linked "))
                .mapToLong(line -> Long.parseLong(line.split(" ")[1])).sum();
        assertThat(linked).isGreaterThan(jars.size());
        System.out.printf("%s, race hooks %s: verified %d classes of %d jars%n", level, races, linked, jars.size());
        lines.stream().filter(line -> line.startsWith("gap ") && !line.contains("(long method)")).distinct()
                .forEach(System.out::println);
    }

    private static List<String> jars() throws IOException {
        var repository = System.getProperty("jars",
                System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        try (var files = Files.walk(Path.of(repository))) {
            return files.map(Path::toString).filter(file -> file.endsWith(".jar") && !file.contains("detsim-")).sorted()
                    .toList();
        }
    }

    private static List<String> link(List<String> options, String level, String list, List<String> jars)
            throws Exception {
        return AnotherJvm.run(options, LinkJars.class, Stream.concat(Stream.of(level, list), jars.stream()).toList())
                .succeeded();
    }

    /** Returns the jar and the name of each class that the JVM has rejected. */
    private static Stream<String> rejected(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith("rejected "))
                .map(line -> line.substring("rejected ".length(), line.indexOf('\t')));
    }
}
