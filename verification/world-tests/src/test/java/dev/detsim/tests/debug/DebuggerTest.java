package dev.detsim.tests.debug;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.ReferenceType;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.StepRequest;
import dev.detsim.core.world.World;
import dev.detsim.core.world.diagnostics.Watchdog;
import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds can be debugged as any program, and a debugger that stops in them changes nothing. */
class DebuggerTest {
    @Tag("slow")
    @Test
    void threadsOfWorldsCanBeStoppedAndLookedAt() throws Exception {
        Debugger debugger = Debugger.start("y", AnotherJvm.agent().toList(), Debuggee.class, List.of());
        ReferenceType type = debugger.await(Debuggee.class);
        BreakpointRequest pay = debugger.breakAt(type, "pay", EventRequest.SUSPEND_ALL);
        Stop first = debugger.resume();
        pay.disable();
        look(debugger, first);
        debugger.breakAt(type, "finish", EventRequest.SUSPEND_EVENT_THREAD);
        letTheWatchdogLook(debugger);
        Debugger.End end = debugger.finish();
        assertThat(1 + end.stops()).isEqualTo(2 * (Debuggee.SEEDS.size() + Debuggee.PARALLEL_SEEDS.size()));
        assertThat(end.jvm().succeeded()).containsExactlyInAnyOrderElementsOf(withoutDebugger());
    }

    private static void look(Debugger debugger, Stop stop) throws Exception {
        assertThat(stop.frames()).startsWith("pay");
        assertThat(stop.variable("amount")).isEqualTo("5");
        assertThat(stop.call("balance")).isEqualTo("0");
        step(debugger, stop);
    }

    /** Into a method and out of it, over a statement, and over a call that blocks while other threads run. */
    private static void step(Debugger debugger, Stop start) throws Exception {
        Stop stop = debugger.step(start.thread(), StepRequest.STEP_INTO);
        assertThat(stop.frames()).startsWith("balance", "pay");
        stop = debugger.step(start.thread(), StepRequest.STEP_OUT);
        assertThat(stop.frames()).startsWith("pay");
        for (int line = 1; line <= 3; line++) {
            stop = debugger.step(start.thread(), StepRequest.STEP_OVER);
            assertThat(stop.line()).isEqualTo(line);
            assertThat(stop.thread()).isEqualTo(start.thread());
        }
        assertThat(stop.variable("before")).isEqualTo("0");
        assertThat(debugger.threads()).contains("first teller", "second teller").doesNotContain("");
    }

    /** A person looks at one thread for longer than the watchdog allows for a step. */
    private static void letTheWatchdogLook(Debugger debugger) throws Exception {
        Stop stop = debugger.resume();
        debugger.leave();
        BreakpointRequest look = debugger.breakAt(debugger.await(Watchdog.class), "look",
                EventRequest.SUSPEND_EVENT_THREAD);
        for (long i = 0; i <= Debuggee.WATCHDOG.dividedBy(Watchdog.INTERVAL); i++) {
            debugger.resume();
        }
        look.disable();
        stop.thread().resume();
    }

    private static List<String> withoutDebugger() {
        return Stream.concat(Debuggee.SEEDS.stream(), Debuggee.PARALLEL_SEEDS.stream()).map(Debuggee::run).toList();
    }

    /**
     * The debugger is there before the agent, which comes with the first world and changes the classes that are loaded: the
     * JVM then forgets their breakpoints, so that one is set when worlds run.
     */
    @Tag("slow")
    @Test
    void aDebuggerMayComeToWorldsThatRun() throws Exception {
        Debugger debugger = Debugger.start("n", List.of(), Debuggee.class, List.of("until the debugger says so"));
        ReferenceType type = debugger.await(Debuggee.class);
        debugger.await(World.class);
        debugger.breakAt(type, "pay", EventRequest.SUSPEND_ALL);
        Stop stop = debugger.resume();
        assertThat(stop.frames()).startsWith("pay");
        stop.set("enough", true);
        assertThat(debugger.finish().jvm().succeeded()).anyMatch(line -> line.contains("removed the breakpoints"));
    }
}
