package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.servers.NativeServer;
import dev.detsim.servers.common.Programs;
import dev.detsim.servers.common.ServerException;
import dev.detsim.servers.process.Installations;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.EnabledOnOs;

/** The programs that these tests run. */
public final class Machine {
    private static final Path PROBE = Path.of("target/probe").toAbsolutePath();
    private static boolean isCompiled;

    /** Marks tests that start the tracer. */
    @Retention(RetentionPolicy.RUNTIME)
    @EnabledOnOs(architectures = "amd64")
    public @interface Traces {
    }

    private Machine() {
    }

    /** Skips the test if a program is not installed. With {@code -Dservers.required}, as in CI, the test fails instead. */
    public static void require(String program) throws ServerException {
        try {
            Installations.ofThisMachine().find(program);
        } catch (ServerException missing) {
            assumeTrue(Boolean.getBoolean("servers.required"), missing.getMessage());
            throw missing;
        }
    }

    /** Returns the path of the program in src/test/c. Call it outside the simulation. */
    static synchronized String probe() throws IOException, InterruptedException {
        if (!isCompiled) {
            assertThat(real(Path.of("src/test/c"), System.getProperty("cc"), "-std=gnu23", "-D_GNU_SOURCE", "-O1",
                    "-Wall", "-Wextra",
                    "-rdynamic", "-pthread", "-o", PROBE.toString(), "probe.c", "threads.c", "network.c", "files.c",
                    "-ldl"))
                    .isEmpty();
            isCompiled = true;
        }
        return PROBE.toString();
    }

    /** Returns the output of a command that runs without detsim. */
    static String real(Path directory, String... command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        return Programs.output(builder.start());
    }

    /** Returns the output of a command that runs as a node. */
    static String run(Sim sim, Node node, String program, String... arguments) throws InterruptedException {
        return NativeServer.command(program, arguments).installOn(sim, node).start().awaitExit(Duration.ofMinutes(5))
                .lastWords();
    }

    /** Returns the output of a command that runs alone in a simulation. */
    static String simulated(long seed, String program, String... arguments) {
        var output = new StringBuilder();
        Simulator.seed(seed).run(sim -> output.append(run(sim, sim.node("server"), program, arguments)));
        return output.toString();
    }

    /** Returns the events of the servers in a run, after checking that recording them does not change the run. */
    static List<String> events(SimBody body) {
        RunResult recorded = Worlds.run(RunOptions.of(0).recorded(), body);
        assertThat(recorded.hash()).isEqualTo(Simulator.seed(0).run(body).hash());
        return recorded.recording().events().stream().filter(event -> event.kind() == Kind.INTEGRATION)
                .map(TraceEvent::detail).toList();
    }

    /** Runs a sweep with these options. */
    static void withOptions(Map<String, String> options, Runnable sweep) {
        System.getProperties().putAll(options);
        try {
            sweep.run();
        } finally {
            options.keySet().forEach(System::clearProperty);
        }
    }
}
