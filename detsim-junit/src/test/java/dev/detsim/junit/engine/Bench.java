package dev.detsim.junit.engine;

import dev.detsim.junit.host.SimulationHost;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.jvm.launch.BuildStart;
import dev.detsim.runner.plan.Surroundings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoveryIssue;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The engine on fake worlds, with everything that it takes from outside under control. */
final class Bench {
    final FakeWorlds worlds = new FakeWorlds();
    final Map<String, String> environment = new HashMap<>();
    final Map<String, String> parameters = new HashMap<>(Map.of("detsim.parallel", "1"));
    final Properties system = new Properties();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    SeedRunner runner = worlds;
    FakeProcesses jvms = new FakeProcesses(this);
    long tick = 1_000_000;
    /** The clocks of the latest engine. */
    TestClocks clocks = new TestClocks(tick);

    EngineExecutionResults run(DiscoverySelector... selectors) {
        return kit(selectors).execute();
    }

    List<String> found(DiscoverySelector... selectors) {
        return kit(selectors).discover().getEngineDescriptor().getDescendants().stream()
                .map(descriptor -> descriptor.getUniqueId().toString()).toList();
    }

    List<DiscoveryIssue> issues(DiscoverySelector... selectors) {
        return kit(selectors).discover().getDiscoveryIssues();
    }

    /** Runs tests, and returns the warnings followed by the lines of all error messages. */
    List<String> messages(DiscoverySelector... selectors) {
        var errors = run(selectors).allEvents().failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow()).filter(IllegalArgumentException.class::isInstance)
                .flatMap(error -> error.getMessage().lines()).map("ERROR: "::concat);
        return Stream.concat(err().lines().filter(line -> line.startsWith("detsim: warning: "))
                .map(line -> line.replace("detsim: warning", "WARNING")), errors).toList();
    }

    List<Long> seeds() {
        return worlds.runs.stream().map(options -> options.seed()).toList();
    }

    String out() {
        return withoutGaps(out.toString(StandardCharsets.UTF_8));
    }

    String err() {
        return withoutGaps(err.toString(StandardCharsets.UTF_8));
    }

    /** The samples are in {@code detsim.share}. Which of them a summary names depends on the tests that this JVM has run before. */
    private static String withoutGaps(String printed) {
        return printed.replaceAll("(?m)^detsim: warning: no scheduling points .*\\R", "");
    }

    EngineTestKit.Builder kit(DiscoverySelector... selectors) {
        return EngineTestKit.engine(new DetsimEngine((given, _, _) -> new SimulationHost(given, surroundings())))
                .configurationParameters(parameters)
                .selectors(selectors);
    }

    private Surroundings surroundings() {
        var console = new Surroundings.Console(new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        clocks = new TestClocks(tick);
        return new Surroundings(runner, jvms, clocks, console, environment, system,
                () -> new BuildStart(5_000, Instant.now().truncatedTo(ChronoUnit.SECONDS)),
                Replays.NONE);
    }
}
