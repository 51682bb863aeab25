package dev.detsim.tests.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.tests.generated.model.Program;
import dev.detsim.tests.kernel.Idle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.tools.ToolProvider;
import org.assertj.core.api.SoftAssertions;

/** A generated program whose class the agent has rewritten, like a class of a user's project. */
record CompiledProgram(Program program, Class<?> type) {
    private static final int BATCH = 250;

    /** What a schedule search has printed, and the outcomes of its runs. */
    record Search(String output, Set<String> outcomes) {
    }

    private record TestSubject(Class<?> type, Optional<String> method, SimBody body) implements Subject {
    }

    /** A clock on which each run takes a millisecond, so that the end of a search does not depend on the machine. */
    private record RunClock(AtomicLong runs) implements RealClocks {
        @Override
        public long nanos() {
            return runs.get() * 1_000_000;
        }

        @Override
        public long cpuNanos() {
            return nanos();
        }

        @Override
        public OptionalLong settledHeap() {
            return OptionalLong.empty();
        }
    }

    /** Compiles and checks programs in batches. */
    static void forEach(List<Program> programs, Path directory, Consumer<CompiledProgram> check)
            throws IOException, ClassNotFoundException {
        var softly = new SoftAssertions();
        for (int from = 0; from < programs.size(); from += BATCH) {
            var batch = programs.subList(from, Math.min(from + BATCH, programs.size()));
            var classes = Files.createTempDirectory(directory, "classes");
            var arguments = new ArrayList<>(List.of("-proc:none", "-XDstringConcat=inline", "-cp", classes.toString()));
            for (var program : batch) {
                arguments
                        .add(Files.writeString(classes.resolve(program.name() + ".java"), program.source()).toString());
            }
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                    .isZero();
            try (var loader =
                    new URLClassLoader(new URL[] {classes.toUri().toURL()}, CompiledProgram.class.getClassLoader())) {
                for (var program : batch) {
                    var compiled = new CompiledProgram(program, loader.loadClass(program.name()));
                    softly.check(() -> check.accept(compiled));
                }
            }
            System.out.printf("checked %d of %d programs%n", from + batch.size(), programs.size());
        }
        softly.assertAll();
    }

    /** Returns the outcomes of the first seeds, with the default settings. */
    Set<String> sweep(int seeds) {
        var outcomes = new TreeSet<String>();
        for (int seed = 0; seed < seeds; seed++) {
            run(RunOptions.of(RunPlan.of(seed)), body(outcomes));
        }
        return outcomes;
    }

    /** Runs the runner's own schedule search for about this many runs. */
    Search search(int runs) {
        var outcomes = new TreeSet<String>();
        var clock = new RunClock(new AtomicLong());
        var text = new ByteArrayOutputStream();
        var console = new PrintStream(text, true, StandardCharsets.UTF_8);
        var options = new Properties();
        options.setProperty("detsim.enumerate", "schedules:" + runs + "ms");
        options.setProperty("detsim.parallel", "1");
        var real = Surroundings.real(CompiledProgram.class);
        var around = new Surroundings((run, _) -> {
            clock.runs().incrementAndGet();
            return run(run, body(run.exploration().isPresent() ? outcomes : new TreeSet<>()));
        }, real.jvms(), clock, new Surroundings.Console(console, console), Map.of(), options, real.start(),
                real.replays());
        try (var runner = new SubjectRunner(around, around.settings(around.options()))) {
            runner.run(new TestSubject(type, Optional.of("run"), body(outcomes)),
                    Defaults.ofPlainTest(1, 1, RaceRules.OFF), _ -> false);
        }
        return new Search(text.toString(StandardCharsets.UTF_8), outcomes);
    }

    /** Kills the program's process at a moment that the seed chooses, and returns whether its lock stays held. */
    @SuppressWarnings("ThreadPriorityCheck") // The yields only let the program advance.
    boolean keepsLockAfterKill(int seed) {
        var isLocked = new AtomicBoolean();
        run(RunOptions.of(RunPlan.of(seed)), sim -> {
            var instance = new CompletableFuture<Runnable>();
            var node = sim.node("victim").main(() -> {
                instance.complete(create());
                instance.get().run();
                Idle.forAMinute();
            });
            node.start();
            var lock = (BooleanSupplier) instance.get();
            for (int turns = 0; turns < 100 && !lock.getAsBoolean(); turns++) {
                Thread.yield();
            }
            for (int turns = seed % 5; turns > 0; turns--) {
                Thread.yield();
            }
            node.kill();
            isLocked.set(lock.getAsBoolean());
        });
        return isLocked.get();
    }

    private Runnable create() throws ReflectiveOperationException {
        return (Runnable) type.getConstructor().newInstance();
    }

    /** Returns a body that reads the outcome after all timeouts and delays have ended. */
    private SimBody body(Set<String> outcomes) {
        return _ -> {
            var instance = create();
            instance.run();
            Idle.forAMinute();
            outcomes.add((String) ((Supplier<?>) instance).get());
        };
    }

    private RunResult run(RunOptions options, SimBody body) {
        var run = Worlds.run(options, body);
        assertThat(run.failure()).as(program::source).isEmpty();
        return run;
    }
}
