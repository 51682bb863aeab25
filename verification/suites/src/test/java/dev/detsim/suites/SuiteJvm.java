package dev.detsim.suites;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs classes as a build tool does, in a JVM of its own, and writes a line for each test: its verdict and its id. */
final class SuiteJvm implements TestExecutionListener {
    /** As the build of commons-pool2 has it, for cglib. */
    private static final String OPEN = "--add-opens=java.base/java.lang=ALL-UNNAMED";
    /** The start of the line of a test that fails as {@link RealSuite#isKnownBug} expects. */
    static final String KNOWN_BUG = "KNOWN_BUG ";

    /** The options for one world a class. */
    static final List<String> IN_WORLDS =
            List.of(AnotherJvm.detsimAgent(), "-Ddetsim.all=true", "-Ddetsim.seeds=1");
    /** Tests that have a race condition of their own, so that one seed says nothing about them. The manual's findings describe each. */
    private static final List<String> FLAKY = List.of("testTransferLeaderTimeout",
            "TestInterProcessReadWriteLock]/[method:testGetParticipantNodes");
    private final List<String> lines = new ArrayList<>();

    private SuiteJvm() {
    }

    /** The lines on these classes, in the order in which the tests ended. */
    static List<String> verdicts(List<String> types, List<String> options) throws IOException, InterruptedException {
        var file = Files.createTempFile("verdicts", ".txt");
        try {
            AnotherJvm.run(Stream.concat(Stream.of(OPEN), options.stream()).toList(), SuiteJvm.class,
                    Stream.concat(Stream.of(file.toString()), types.stream()).toList()).succeeded();
            return Files.readAllLines(file);
        } finally {
            Files.delete(file);
        }
    }

    public static void main(String[] arguments) throws IOException {
        var verdicts = new SuiteJvm();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(Stream.of(arguments).skip(1).map(DiscoverySelectors::selectClass).toList())
                .filters((PostDiscoveryFilter) test -> FilterResult
                        .includedIf(FLAKY.stream().noneMatch(test.getUniqueId().toString()::contains)))
                .build(),
                verdicts);
        Files.write(Path.of(arguments[0]), verdicts.lines);
        System.exit(0); // some leave threads behind
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest()) {
            boolean isKnown = result.getThrowable()
                    .filter(thrown -> RealSuite.isKnownBug(test.getUniqueId(), thrown.toString())).isPresent();
            lines.add((isKnown ? KNOWN_BUG : result.getStatus() + " ") + test.getUniqueId());
        }
    }
}
