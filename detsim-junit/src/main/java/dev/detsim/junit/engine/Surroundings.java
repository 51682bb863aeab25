package dev.detsim.junit.engine;

import dev.detsim.core.run.Worlds;
import dev.detsim.runner.jvm.ChildProcesses;
import dev.detsim.runner.jvm.ReplayScripts;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.report.LaunchTool;
import dev.detsim.runner.sweep.RealClocks;
import dev.detsim.runner.sweep.SeedRunner;
import java.io.PrintStream;
import java.util.Map;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * The environment of the engine, everything that it takes from outside itself.
 *
 * @param runner      runs worlds
 * @param jvms        starts other JVMs that run worlds
 * @param clocks      measures the real machine
 * @param console     where it prints
 * @param environment the environment
 * @param system      the system properties
 * @param entropy     draws a random base: the one number that no seed decides, and so is printed
 * @param replays     leaves what runs a seed again without the build tool
 */
record Surroundings(SeedRunner runner, SeedProcesses jvms, RealClocks clocks, Console console,
        Map<String, String> environment,
        Properties system, LongSupplier entropy, Replays replays) {
    private static final long BASES = 1L << 40;
    /** What Surefire is asked for if it is one method of one class. */
    private static final Pattern ONE = Pattern.compile("[^,!*#]+#[^,!*#+]+");
    private static final AtomicLong RUNS = new AtomicLong();
    private static final SeedRunner REAL = (options, body) -> {
        RUNS.incrementAndGet();
        return Worlds.run(options, body);
    };

    /**
     * Where the engine prints.
     *
     * @param out the outcome of single seeds
     * @param err progress and summaries
     */
    record Console(PrintStream out, PrintStream err) {
    }

    /** Whether a name was set for this JVM, as a system property or in the environment, and not in a file. */
    boolean isSetOutside(String name) {
        return system.containsKey(name) || environment.containsKey(name);
    }

    /** Whether this JVM was started for one test and has run one world, so that it knows as little of others as a new one would. */
    boolean isFresh() {
        return runner == REAL && RUNS.get() == 1 && !Worlds.isDebugged()
                && (ReplayMain.isHere() || ONE.matcher(system.getProperty("test", "")).matches());
    }

    /** What started this JVM. */
    LaunchTool tool() {
        return LaunchTool.of(system, environment);
    }

    /** The same, where something else starts JVMs. */
    Surroundings with(SeedProcesses others) {
        return new Surroundings(runner, others, clocks, console, environment, system, entropy, replays);
    }

    /** Those of this JVM. */
    static Surroundings real() {
        var system = System.getProperties();
        var jvms = new ChildProcesses(system, new ChildProcesses.Printed(System.out::println, System.err::println));
        return new Surroundings(REAL, jvms, RealClocks.real(), new Console(System.out, System.err), System.getenv(),
                system, () -> new SplittableRandom().nextLong(BASES),
                new ReplayScripts(ReplayMain.class, system, System.getenv()));
    }
}
