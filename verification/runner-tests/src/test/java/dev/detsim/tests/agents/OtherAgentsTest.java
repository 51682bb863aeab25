package dev.detsim.tests.agents;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.intellij.rt.debugger.agent.CaptureStandIn;
import com.sun.jdi.Bootstrap;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.VMDisconnectEvent;
import dev.detsim.agent.ClassFileReader;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulations start beside other agents, in either order. An IDE's agent does not change their runs. */
@Tag("slow")
class OtherAgentsTest {
    private static final String PASSED = "status = SUCCESSFUL";

    @TempDir
    static Path directory;
    private static String ide = "";
    private static String weaver = "";
    private static List<String> hashesInBuild = List.of();

    @BeforeAll
    static void runAsInABuild() throws Exception {
        ide = agent(CaptureStandIn.class, "debugger-agent.jar");
        weaver = agent(WeavingAgent.class, "weaver.jar");
        hashesInBuild = hashes(run(Stream.of(AnotherJvm.detsimAgent()), "usesFutures"));
        assertThat(hashesInBuild).hasSize(1);
    }

    /** The options are those of IDEA's Run button. The child JVM must not get the agent, which deletes its file of settings. */
    @Test
    void theRunButtonGivesTheSameRun() throws Exception {
        var output = run(Stream.of(ide, "-Dsun.stdout.encoding=UTF-8", "-Dsun.stderr.encoding=UTF-8",
                "-Didea.test.cyclic.buffer.size=1048576", "-Ddebugger.agent.enable.coroutines=true",
                "-Dkotlinx.coroutines.debug.enable.creation.stack.trace=false"), "usesFutures");

        assertThat(hashes(output)).isEqualTo(hashesInBuild);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAgentOfTheIdeChangesNoRun(boolean isFirst) throws Exception {
        assertThat(hashes(run(beside(ide, isFirst), "usesFutures"))).isEqualTo(hashesInBuild);
    }

    /** The plain test runs first, so that the agent has changed all of its JDK classes when detsim is attached. */
    @Test
    void theDebugButtonStopsAtBreakpointsInTheSameRun() throws Exception {
        var connector = Bootstrap.virtualMachineManager().defaultConnector();
        var arguments = connector.defaultArguments();
        requireNonNull(arguments.get("main")).setValue(Samples.class.getName() + " plain usesFutures");
        requireNonNull(arguments.get("options")).setValue("\"%s\" -ea -XX:TieredStopAtLevel=1 -cp \"%s\""
                .formatted(ide, System.getProperty("java.class.path")));
        var jvm = connector.launch(arguments);
        var loaded = jvm.eventRequestManager().createClassPrepareRequest();
        loaded.addClassFilter(Samples.Task.class.getName());
        loaded.enable();

        int hits = 0;
        for (boolean isAlive = true; isAlive;) {
            var events = jvm.eventQueue().remove();
            for (var event : events) {
                if (event instanceof ClassPrepareEvent prepared) {
                    jvm.eventRequestManager().createBreakpointRequest(
                            prepared.referenceType().methodsByName("run").getFirst().location()).enable();
                }
                hits += event instanceof BreakpointEvent ? 1 : 0;
                isAlive &= !(event instanceof VMDisconnectEvent);
            }
            if (isAlive) {
                events.resume();
            }
        }
        assertThat(hits).isEqualTo(3);
        assertThat(hashes(new String(jvm.process().getInputStream().readAllBytes(), StandardCharsets.UTF_8)))
                .isEqualTo(hashesInBuild);
    }

    /** A cached class would lack the other agent's changes, and code that it adds after detsim would read the real clock. */
    @Test
    void theCodeOfAnotherAgentIsKeptAndSimulatedInEitherOrder() throws Exception {
        var first = run(beside(weaver, true), "seesWhatWasWoven");
        var last = run(beside(weaver, false), "seesWhatWasWoven");

        assertThat(first).contains(PASSED);
        assertThat(last).contains(PASSED);
        assertThat(hashes(first)).hasSize(1).isEqualTo(hashes(last));
    }

    @Test
    void withoutThatAgentTheSampleFails() throws Exception {
        assertThat(run(Stream.of(AnotherJvm.detsimAgent(), "-Ddetsim.explain=0"), "seesWhatWasWoven"))
                .contains("1969-12-31").doesNotContain(PASSED);
    }

    private static Stream<String> beside(String other, boolean isFirst) {
        return isFirst ? Stream.of(other, AnotherJvm.detsimAgent()) : Stream.of(AnotherJvm.detsimAgent(), other);
    }

    private static String run(Stream<String> options, String method) throws Exception {
        return String.join("\n",
                AnotherJvm.of(Samples.class, method).options("-ea").options(options.toList()).run().succeeded());
    }

    private static List<String> hashes(String output) {
        return Pattern.compile("hash \\w+").matcher(output).results().map(MatchResult::group).toList();
    }

    /** Writes the jar of an agent with one class, and returns the option that starts it. */
    private static String agent(Class<?> type, String name) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", type.getName());
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        manifest.getMainAttributes().putValue("Boot-Class-Path", name);
        try (var jar = new JarOutputStream(Files.newOutputStream(directory.resolve(name)), manifest)) {
            jar.putNextEntry(new JarEntry(type.getName().replace('.', '/') + ".class"));
            jar.write(requireNonNull(ClassFileReader.read(type)));
        }
        return "-javaagent:" + directory.resolve(name);
    }
}
