package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MediaType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.FileEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The files that a plain test publishes in a simulation reach the build as they do on a plain JVM. */
@Tag("slow")
class AttachmentsTest {
    static final class Sample {
        @Test
        void fails(TestReporter reporter) {
            reporter.publishFile("screen.png", MediaType.IMAGE_PNG,
                    file -> Files.write(file, new byte[] {0, -1, '\r', '\n', -128}));
            fail("after the screenshot");
        }

        @ParameterizedTest
        @ValueSource(strings = {"one", "two"})
        void hasADirectory(String text, TestReporter reporter) {
            reporter.publishDirectory("logs", directory -> {
                Files.createDirectory(directory.resolve("empty"));
                Files.writeString(Files.createDirectory(directory.resolve("a")).resolve("b.txt"), text);
            });
        }

        @AfterAll
        static void summarizes(TestReporter reporter) {
            reporter.publishFile("summary.txt", MediaType.TEXT_PLAIN_UTF_8, Files::createFile);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"detsim.parallel", "detsim.forks"})
    void theyAreTheSameAsOnAPlainJvm(String option, @TempDir Path plain, @TempDir Path simulated) {
        var options = Map.of("detsim.all", "true", "detsim.seeds", "2", "detsim.explain", "0", "detsim.races", "off",
                option, "1");

        assertThat(events(options, simulated)).isEqualTo(events(Map.of(), plain))
                .anyMatch(event -> event.endsWith("screen.png 00ff0d0a80"))
                .anyMatch(event -> event.endsWith("b.txt 74776f"));
    }

    private static List<String> events(Map<String, String> options, Path output) {
        var events = new ArrayList<String>();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Sample.class))
                .configurationParameters(options)
                .configurationParameter("junit.platform.reporting.output.dir", output.toString()).build(),
                new TestExecutionListener() {
                    @Override
                    public void fileEntryPublished(TestIdentifier test, FileEntry file) {
                        events.add(test.getUniqueId() + " publishes " + file.getMediaType());
                        events.addAll(contents(file.getPath(), output));
                    }

                    @Override
                    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                        events.add(test.getUniqueId() + " " + result.getStatus());
                    }
                });
        return events;
    }

    private static List<String> contents(Path published, Path output) {
        var lines = new ArrayList<String>();
        try (var paths = Files.walk(published)) {
            for (Path path : paths.sorted().toList()) {
                lines.add(output.relativize(path) + " "
                        + (Files.isDirectory(path) ? "/" : HexFormat.of().formatHex(Files.readAllBytes(path))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }
}
