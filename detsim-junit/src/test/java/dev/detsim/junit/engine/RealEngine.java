package dev.detsim.junit.engine;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.junit.host.ReplayMain;
import dev.detsim.junit.host.SimulationHost;
import dev.detsim.runner.plan.Surroundings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The engine on real worlds, whose summaries can be read. */
final class RealEngine {
    final Map<String, String> knobs = new HashMap<>(Map.of("detsim.parallel", "2", "detsim.progress", "0"));
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    /** What fails a simulation; empty if nothing does. */
    Optional<Throwable> run(Class<?> type, String method) {
        return EngineTestKit.engine(new DetsimEngine((given, _, _) -> new SimulationHost(given, surroundings())))
                .configurationParameters(knobs)
                .selectors(selectMethod(type, method, "dev.detsim.Sim")).execute().testEvents().finished()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)).findFirst().orElseThrow()
                .getThrowable();
    }

    private Surroundings surroundings() {
        var real = ReplayMain.surroundings();
        var console =
                new Surroundings.Console(real.console().out(), new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Surroundings(real.runner(), real.jvms(), real.clocks(), console, Map.of(), real.system(),
                real.start(), real.replays());
    }

    String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
