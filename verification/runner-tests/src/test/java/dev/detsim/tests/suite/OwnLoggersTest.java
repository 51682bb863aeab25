package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ordinary test has the loggers of its JVM for itself: levels, appenders and the files that a configuration names. */
class OwnLoggersTest {
    private static final String CONFIGURATION = """
            <configuration>
              <appender name="file" class="ch.qos.logback.core.FileAppender">
                <file>${audit}</file>
                <encoder><pattern>%msg%n</pattern></encoder>
              </appender>
              <logger name="audit" additivity="false"><appender-ref ref="file"/></logger>
            </configuration>
            """;

    @TempDir
    Path directory;

    @Tag("slow")
    @Test
    void theyAreNotThoseOfOtherWorlds() throws Exception {
        assertThat(run(Stream.of("-Ddetsim.all=true"))).startsWith("2 tests passed, failures: []");
    }

    /** SLF4J without a provider is shared by default, and stays so if a class was loaded before it was known to be an ordinary test. */
    @Tag("slow")
    @Test
    void theyAreSharedByWhomAsksTooLate() throws Exception {
        assertThat(run(Stream.of(), System.getProperty("java.class.path"))).last().isEqualTo("shared: ,org.slf4j.");
    }

    /** Shared on request: then the worlds are in each other's way. */
    @Tag("slow")
    @Test
    void whoSharesThemIsDisturbed() throws Exception {
        assertThat(run(Stream.of("-Ddetsim.share=org.slf4j.,ch.qos.logback."))).first().asString()
                .contains("failures: [").doesNotContain("failures: []");
    }

    private List<String> run(Stream<String> more) throws Exception {
        return run(more, classPath());
    }

    private List<String> run(Stream<String> more, String classPath) throws Exception {
        var configuration = Files.writeString(directory.resolve("logback.xml"), CONFIGURATION);
        var options = Stream.of(AnotherJvm.agent(), more, Stream.of("-Dlogback.configurationFile=" + configuration,
                "-Daudit=" + directory.resolve("audit.log"), "-cp", classPath)).flatMap(part -> part).toList();
        return AnotherJvm.run(options, OwnLoggers.class, List.of()).succeeded().stream()
                .filter(line -> line.contains("tests passed") || line.startsWith("shared: ")).toList();
    }

    private static String classPath() throws Exception {
        try (var jars = Files.list(Path.of("../world-tests/target/loggers"))) {
            return Stream.concat(Stream.of(System.getProperty("java.class.path")),
                    jars.map(Path::toString).filter(jar -> jar.contains("logback")).sorted())
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
