package dev.detsim.junit.engine;

import dev.detsim.RunResult;
import dev.detsim.core.plan.CutOff;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.junit.host.ReplayMain;
import dev.detsim.junit.host.SimulationHost;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.plan.Surroundings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A machine on which only simulations take time, each the same. */
public final class TimedMachine {
    /** The test name and the seed of each run. */
    final List<String> runs = Collections.synchronizedList(new ArrayList<>());
    public Duration runTime = Duration.ofSeconds(1);
    /** The further time of each seed 0. */
    public Duration loadingTime = Duration.ZERO;
    /** The real time that each run was allowed, by the same names. Runs without a limit are absent. */
    final Map<String, Duration> limits = new ConcurrentHashMap<>();
    /** Selects the runs that never end. Each takes all the time that it is allowed. */
    public Predicate<RunPlan> isEndless = _ -> false;
    /** The time that each endless run has taken. */
    final List<Duration> spentInLoops = Collections.synchronizedList(new ArrayList<>());
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    DetsimEngine engine() {
        return new DetsimEngine((given, _, _) -> new SimulationHost(given, surroundings()));
    }

    public String printed() {
        return console.toString(StandardCharsets.UTF_8);
    }

    /** Repeats a run with more time until it is cut off in a method named {@code forever}, so that the speed of the machine does not matter. */
    private static RunResult cutOffInItsLoop(Function<CutOff, RunResult> run) {
        return IntStream.range(0, 9).mapToObj(doublings -> Duration.ofMillis(100L << doublings))
                .map(time -> run.apply(new CutOff(Duration.ofDays(1), time)))
                .filter(result -> result.failure().toString().contains("forever")).findFirst().orElseThrow();
    }

    public Surroundings surroundings() {
        var real = ReplayMain.surroundings();
        var out = new PrintStream(console, true, StandardCharsets.UTF_8);
        var clocks = new TestClocks(0);
        return new Surroundings((run, body) -> {
            String name = run.plan().test().replaceFirst(".*\\.", "") + " " + run.seed();
            runs.add(name);
            run.cutOff().ifPresent(limit -> limits.put(name, limit.real()));
            if (isEndless.test(run.plan())) {
                var limit = run.cutOff().orElseThrow(() -> new AssertionError("an endless run has no limit"));
                clocks.advance(limit.real());
                spentInLoops.add(limit.real());
                return cutOffInItsLoop(time -> real.runner().run(run.cutOffAfter(time), body));
            }
            clocks.advance(run.seed() == 0 ? runTime.plus(loadingTime) : runTime);
            return real.runner().run(run, body);
        }, real.jvms(), clocks, new Surroundings.Console(out, out), Map.of(), real.system(), real.start(),
                Replays.NONE);
    }
}
