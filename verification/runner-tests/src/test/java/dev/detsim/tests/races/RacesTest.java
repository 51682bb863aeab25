package dev.detsim.tests.races;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the programs of this package in a JVM whose classes tell what orders threads; those of this one are too fast for that. */
@Tag("slow")
class RacesTest {
    private static final String LOGBACK = """
            <configuration>
              <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%d %msg%n</pattern></encoder>
              </appender>
              <appender name="file" class="ch.qos.logback.core.FileAppender">
                <file>/tmp/races.log</file>
                <encoder><pattern>%d %msg%n</pattern></encoder>
              </appender>
              <logger name="file"><appender-ref ref="file"/></logger>
              <root level="INFO"><appender-ref ref="console"/></root>
            </configuration>
            """;

    /** Returns this class path with Logback and Log4j 2. */
    private static String withLoggers() throws IOException {
        try (var jars = Files.list(Path.of("../world-tests/target/loggers"))) {
            return Stream.concat(Stream.of(System.getProperty("java.class.path")),
                    jars.filter(jar -> !jar.getFileName().toString().contains("slf4j")).map(Path::toString).sorted())
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    @Test
    void wrongProgramsAreNamedAndRightOnesAreNot(@TempDir Path directory) throws Exception {
        var logback = Files.writeString(directory.resolve("logback.xml"), LOGBACK);
        var options = Stream.concat(AnotherJvm.agent(), Stream.of("-Xmx1g", "-Ddev.detsim.seesRaces=true",
                "-cp", withLoggers(), "-Dlogback.configurationFile=" + logback,
                "-D" + RaceOracle.ALL + "=" + Boolean.getBoolean(RaceOracle.ALL))).toList();
        var lines = AnotherJvm.run(options, RacesTest.class, List.of()).succeeded();
        lines.stream().filter(line -> line.matches("(found|missed).*")).forEach(System.out::println);
        assertThat(lines).last().asString()
                .matches("[1-9]\\d+ programs, 0 failed");
    }

    /** Ends with 1 if one fails. */
    public static void main(String[] args) {
        var programs = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(SevenRaces.class), selectClass(OrderedPrograms.class),
                        selectClass(StaleReads.class), selectClass(OrderInTheJdk.class),
                        selectClass(OrderOfInitializers.class), selectClass(MixedAccesses.class),
                        selectClass(DistinctElements.class), selectClass(OrderAroundWait.class),
                        selectClass(OrderOfTasks.class), selectClass(OrderOfLocks.class),
                        selectClass(HarmlessRaces.class), selectClass(ConcurrentIdioms.class),
                        selectClass(LazyCaches.class), selectClass(UnpromisedOrder.class),
                        selectClass(RaceOracle.class), selectClass(LongRuns.class))
                .build();
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(programs, listener);
        var summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true));
        System.out.printf("%d programs, %d failed%n", summary.getTestsFoundCount(), summary.getTestsFailedCount());
        System.exit(summary.getTestsFailedCount() == 0 ? 0 : 1);
    }
}
