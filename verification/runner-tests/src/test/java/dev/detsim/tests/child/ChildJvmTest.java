package dev.detsim.tests.child;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.VMDisconnectEvent;
import dev.detsim.tests.jvm.AnotherJvm;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A JVM without the agent runs simulations elsewhere, and they are the same runs as with the agent. */
@Tag("slow")
class ChildJvmTest {
    private static final List<String> OPTIONS =
            List.of("-ea", "-Dshop=café", "-Ddetsim.date=2028-02-29", "-Dstdout.encoding=UTF-8");
    private static final List<String> BOTH = List.of("direct", "throughJupiter");
    private static List<String> hashesWithAgent = List.of();

    @BeforeAll
    static void runWithAgent() throws Exception {
        hashesWithAgent = hashes(
                AnotherJvm.run(Stream.concat(AnotherJvm.agent(), OPTIONS.stream()).toList(), ChildSamples.class, BOTH)
                        .succeeded());
        assertThat(hashesWithAgent).hasSize(2);
    }

    private static List<String> hashes(List<String> lines) {
        return Pattern.compile("hash \\w+").matcher(String.join("\n", lines)).results().map(MatchResult::group)
                .toList();
    }

    @Test
    void relaysOutputAndResultsAndOutlivesACrash() throws Exception {
        var lines =
                AnotherJvm.run(OPTIONS, ChildSamples.class, List.of("plain", "direct", "endsItsJvm", "throughJupiter"))
                        .succeeded();

        assertThat(hashes(lines)).isEqualTo(hashesWithAgent);
        assertThat(String.join("\n", lines)).contains("counted 2 in caf", "exited with status 42")
                .doesNotContain("attaching");
        assertThat(lines).filteredOn(line -> line.contains("status = SUCCESSFUL")).hasSize(3);
    }

    @Test
    @Timeout(300)
    void endsWhenItsParentIsKilled() throws Exception {
        var parent = AnotherJvm.of(ChildSamples.class, "endless").options("-Ddetsim.progress=1ms").start();
        try (var output = parent.inputReader(StandardCharsets.UTF_8)) {
            assertThat(output.lines().filter(line -> line.contains("ChildSamples.endless")).findFirst()).isPresent();
            var children = parent.children().toList();
            assertThat(children).hasSize(1);

            parent.destroyForcibly();
            assertThat(children.getFirst().onExit().get().isAlive()).isFalse();
        } finally {
            parent.destroyForcibly();
        }
    }

    /** The debugger sets its breakpoint in each copy of the class as that is loaded, as IDEs do. */
    @Test
    void aDebuggerStopsAtBreakpointsInTheSameRuns() throws Exception {
        var connector = Bootstrap.virtualMachineManager().defaultConnector();
        var arguments = connector.defaultArguments();
        requireNonNull(arguments.get("main")).setValue(ChildSamples.class.getName() + " " + String.join(" ", BOTH));
        requireNonNull(arguments.get("options")).setValue(String.join(" ", OPTIONS) + " -XX:TieredStopAtLevel=1 -cp \""
                + System.getProperty("java.class.path") + "\"");
        var jvm = connector.launch(arguments);
        var loaded = jvm.eventRequestManager().createClassPrepareRequest();
        loaded.addClassFilter(ChildSamples.class.getName());
        loaded.enable();

        int hits = 0;
        for (boolean isAlive = true; isAlive;) {
            var events = jvm.eventQueue().remove();
            for (var event : events) {
                if (event instanceof ClassPrepareEvent prepared) {
                    jvm.eventRequestManager().createBreakpointRequest(
                            prepared.referenceType().methodsByName("count").getFirst().location()).enable();
                }
                hits += event instanceof BreakpointEvent ? 1 : 0;
                isAlive &= !(event instanceof VMDisconnectEvent);
            }
            if (isAlive) {
                events.resume();
            }
        }
        assertThat(hits).isEqualTo(2);
        assertThat(hashes(jvm.process().inputReader(StandardCharsets.UTF_8).lines().toList()))
                .isEqualTo(hashesWithAgent);
    }
}
