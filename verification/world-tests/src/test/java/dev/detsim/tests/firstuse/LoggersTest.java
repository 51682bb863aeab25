package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loggers are shared by all worlds: who logs first, and what others do meanwhile, must not be seen by any. */
class LoggersTest {
    /** Where the build puts what can be behind SLF4J. */
    private static final Path JARS = Repository.ROOT.resolve("verification/world-tests/target/loggers");

    @Tag("slow")
    @Test
    void worldsAtOnceAreAsOneAfterTheOther() throws Exception {
        assertAsOneAfterTheOther("logback");
    }

    @LongTest(quickForm = "worldsAtOnceAreAsOneAfterTheOther")
    @ParameterizedTest
    @ValueSource(strings = {"slf4j-simple", "log4j", "none"})
    void soTheyAreWithOtherProviders(String provider) throws Exception {
        assertAsOneAfterTheOther(provider);
    }

    private static void assertAsOneAfterTheOther(String provider) throws Exception {
        List<String> serial = runs(provider, 1);
        assertThat(serial).hasSize(8).allMatch(run -> run.endsWith("Optional.empty"));
        assertThat(runs(provider, 4)).isEqualTo(serial);
    }

    private static List<String> runs(String provider, int atOnce) throws Exception {
        List<String> options = Stream.concat(AnotherJvm.agent(), Stream.of("-cp", classPath(provider))).toList();
        return AnotherJvm.run(options, LoggingWorlds.class, List.of(String.valueOf(atOnce))).succeeded().stream()
                .filter(line -> line.startsWith(LoggingWorlds.MARK)).toList();
    }

    static String classPath(String provider) throws Exception {
        try (Stream<Path> jars = Files.list(JARS)) {
            return Stream.concat(Stream.of(System.getProperty("java.class.path")),
                    jars.filter(jar -> jar.getFileName().toString().startsWith(provider)).map(Path::toString).sorted())
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
