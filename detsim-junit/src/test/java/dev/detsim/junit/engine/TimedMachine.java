package dev.detsim.junit.engine;

import dev.detsim.junit.host.ReplayMain;
import dev.detsim.junit.host.SimulationHost;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.trial.Surroundings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** A machine on which only simulations take time, each the same. */
public final class TimedMachine {
    /** The test name and the seed of each run. */
    final List<String> runs = Collections.synchronizedList(new ArrayList<>());
    public Duration runTime = Duration.ofSeconds(1);
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    DetsimEngine engine() {
        return new DetsimEngine((given, _, _) -> new SimulationHost(given, surroundings()));
    }

    public String printed() {
        return console.toString(StandardCharsets.UTF_8);
    }

    public Surroundings surroundings() {
        var real = ReplayMain.surroundings();
        var out = new PrintStream(console, true, StandardCharsets.UTF_8);
        var clocks = new TestClocks(0);
        return new Surroundings((run, body) -> {
            runs.add(run.plan().test().replaceFirst(".*\\.", "") + " " + run.seed());
            clocks.advance(runTime);
            return real.runner().run(run, body);
        }, real.jvms(), clocks, new Surroundings.Console(out, out), Map.of(), real.system(), real.start(),
                Replays.NONE);
    }
}
