package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table by classes has one order, whenever and why ever a JVM has loaded them. */
class HashesOfClassesTest {
    /** The first JVM creates the cache, and loads more for that than the second, which finds it done. */
    @Tag("slow")
    @Test
    void theFirstJvmOnAMachineIsAsTheNext(@TempDir Path cache) throws Exception {
        List<String> first = hashes(cache);
        assertThat(first).hasSizeGreaterThan(500);
        assertThat(hashes(cache)).isEqualTo(first);
    }

    /** With ZGC, or without the archive, classes bring no hashes along, and the first thread that needs one would decide. */
    @LongTest(quickForm = "theFirstJvmOnAMachineIsAsTheNext")
    @Test
    void neitherTheCollectorNorTheArchiveNorTheCompilerMakesADifference(@TempDir Path cache, @TempDir Path other)
            throws Exception {
        List<String> first = hashes(cache, "-XX:+UseZGC");
        assertThat(first).hasSizeGreaterThan(500);
        assertThat(hashes(cache)).isEqualTo(first);
        assertThat(hashes(cache, "-XX:+UseZGC", "-Xint")).isEqualTo(first);
        assertThat(hashes(other, "-Xshare:off")).isEqualTo(first);
    }

    private static List<String> hashes(Path cache, String... flags) throws Exception {
        Stream<String> agent = AnotherJvm.agent().map(option -> option + "=cache=" + cache);
        return AnotherJvm.run(Stream.concat(agent, Stream.of(flags)).toList(), HashesOfClasses.class, List.of())
                .succeeded();
    }
}
