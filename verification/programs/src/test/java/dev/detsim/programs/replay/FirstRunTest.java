package dev.detsim.programs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first run of a static initializer in a JVM equals the second. {@code -Dfirstrun.jars='.*'} selects all libraries. */
@Tag("slow")
class FirstRunTest {
    private static final String JARS = System.getProperty("firstrun.jars", "(netty-buffer|HikariCP|spring-core)-.*");
    private static final long SEED = Long.getLong("firstrun.seed", 0);

    /** State that the test shares between runs, so that the comparison has a difference to find. */
    static class Cache {
        static final AtomicBoolean IS_FILLED = new AtomicBoolean();
    }

    static class Leak {
        static final long FILLED_AT = Cache.IS_FILLED.getAndSet(true) ? 0 : System.nanoTime();
    }

    @ParameterizedTest(name = "JaCoCo and assertions: {0}")
    @ValueSource(booleans = {false, true})
    void onlyThePlantedLeakDiffers(boolean isInstrumented, @TempDir Path directory) throws Exception {
        var libraries = new ArrayList<>(Initializers.groups(JARS));
        Collections.shuffle(libraries, new Random(SEED));
        var groups = new ArrayList<>(OneTimeWork.classes());
        groups.add(Leak.class.getName());
        groups.addAll(libraries);

        List<String> results = compareInNewJvm(groups, isInstrumented, directory);

        assertThat(results).hasSameSizeAs(groups).filteredOn(line -> !line.startsWith(FirstRuns.SAME)).singleElement()
                .asString().contains(Leak.class.getName());
        assertThat(results.subList(0, OneTimeWork.classes().size())).containsOnly(FirstRuns.SAME + 1);
        int classes = groups.stream().mapToInt(group -> group.split(" ").length).sum();
        int initialized = results.stream().filter(line -> line.startsWith(FirstRuns.SAME))
                .mapToInt(line -> Integer.parseInt(line.substring(FirstRuns.SAME.length()))).sum();
        System.out.println(initialized + " of " + classes + " classes were initialized alike, without an error");
        assertThat(libraries).isNotEmpty();
        assertThat(initialized).isGreaterThan(classes / 2);
    }

    private static List<String> compareInNewJvm(List<String> groups, boolean isInstrumented, Path directory)
            throws IOException, InterruptedException {
        Path results = directory.resolve("results");
        var jvm = AnotherJvm.of(FirstRuns.class, Files.write(directory.resolve("groups"), groups).toString(),
                results.toString(), Long.toString(SEED)).options("-Xmx3g", "-Djava.awt.headless=true",
                        "--sun-misc-unsafe-memory-access=allow", "-Ddetsim.share=" + Cache.class.getName());
        if (isInstrumented) {
            jvm.options("-ea", "-javaagent:" + Initializers.jars("org\\.jacoco\\.agent.*").getFirst() + "=output=none");
            // To fill an empty cache, the agent loads classes of the JDK that JaCoCo instruments.
            jvm.environment(Map.of("DETSIM_AGENT_CACHE", directory.resolve("cache").toString()));
        }
        ProcessResult.of(jvm.withAgent().builder().directory(directory.toFile())).succeeded();
        return Files.readAllLines(results);
    }
}
