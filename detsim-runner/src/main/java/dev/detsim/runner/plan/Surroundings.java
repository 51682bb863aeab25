package dev.detsim.runner.plan;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.secret.MaskedOutput;
import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.common.plugin.ContinuousIntegration;
import dev.detsim.runner.jvm.ChildProcesses;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.jvm.ReplayOrder;
import dev.detsim.runner.jvm.ReplayScripts;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.jvm.launch.BuildStart;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Settings;
import java.io.PrintStream;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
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
 * @param start       returns the random base seed and the time of the build, which no seed decides
 * @param replays     leaves what runs a seed again without the build tool
 */
public record Surroundings(SeedRunner runner, SeedProcesses jvms, RealClocks clocks, Console console,
        Map<String, String> environment,
        Properties system, Supplier<BuildStart> start, Replays replays) {
    /** What Surefire is asked for if it is one method of one class. */
    private static final Pattern ONE = Pattern.compile("[^,!*#]+#[^,!*#+]+");
    private static final AtomicLong RUNS = new AtomicLong();
    private static volatile Optional<SeedProcesses> sharedJvms = Optional.empty();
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
    public record Console(PrintStream out, PrintStream err) {
    }

    /** Returns whether a key is set as a system property, or a variable in the environment, and not only in a file. */
    public boolean isSetOutside(String name) {
        return OptionLookup.find(name.contains(".") ? system : environment, name) != null;
    }

    /** Whether this JVM was started for one test and has run one world, so that it knows as little of others as a new one would. */
    public boolean isFresh() {
        return runner == REAL && RUNS.get() == 1 && !Worlds.isDebugged()
                && (ReplayOrder.isReplayJvm() || ONE.matcher(system.getProperty("test", "")).matches());
    }

    /** Returns whether this is a real build outside of CI, in which a developer waits for the result. */
    public boolean isLocal() {
        return runner == REAL && !ContinuousIntegration.isOn(environment);
    }

    /** Returns whether runs in this JVM can detect data races. */
    public boolean seesRaces() {
        return runner == REAL && Worlds.seesRaces();
    }

    /** What started this JVM. */
    public LaunchTool tool() {
        return LaunchTool.of(system, environment);
    }

    /** The same, where something else starts JVMs. */
    public Surroundings with(SeedProcesses others) {
        return new Surroundings(runner, others, clocks, console, environment, system, start, replays);
    }

    /** Returns a copy that prints elsewhere. */
    public Surroundings with(Console other) {
        return new Surroundings(runner, jvms, clocks, other, environment, system, start, replays);
    }

    /** Returns whether it runs real worlds, which take real time. */
    public boolean isReal() {
        return runner == REAL;
    }

    /** Returns the options among the system properties, the environment, and a test framework's parameters. */
    public Knobs options(Function<String, Optional<String>> parameters, Set<String> parameterNames) {
        var names = new LinkedHashSet<>(parameterNames);
        names.addAll(system.stringPropertyNames());
        return Knobs.read(new KnobSource(parameters, names, system.stringPropertyNames(), environment));
    }

    /** Returns the options among the system properties and the environment. */
    public Knobs options() {
        return options(name -> Optional.ofNullable(system.getProperty(name)), Set.of());
    }

    /** Parses options, or throws an {@link IllegalArgumentException} that lists their errors. */
    public Settings settings(Knobs options) {
        var errors = options.errors(this::isSetOutside);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", errors));
        }
        return Settings.of(options);
    }

    /** Those of this JVM; replay scripts start {@code replayMain}. */
    public static Surroundings real(Class<?> replayMain) {
        var system = System.getProperties();
        Secrets.learnAll(system);
        var jvms = new ChildProcesses(system, new ChildProcesses.Printed(System.out::println, System.err::println));
        return new Surroundings(REAL, sharedJvms.orElse(jvms), RealClocks.real(),
                new Console(MaskedOutput.to(System.out), MaskedOutput.to(System.err)),
                System.getenv(),
                system, BuildStart::current,
                new ReplayScripts(replayMain, system, System.getenv()));
    }

    /** Sets where {@link #real} gets other JVMs; empty means new ones. Only detsim's own tests call it, to share JVMs among their cases. */
    public static void takeJvmsFrom(Optional<SeedProcesses> source) {
        sharedJvms = source;
    }
}
