package dev.detsim.core.world.diagnostics;

import dev.detsim.core.plan.StopAt;
import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import java.io.PrintStream;
import java.util.Locale;

/** Lets a run wait for a debugger, once: threads of the world call it when they go on. */
public final class DebuggerStop implements Runnable {
    private static final String WAITS =
            """
                    detsim: seed %d waits for a debugger at step %d, %.9f s, in thread %s. Attach to local port %d, for example:
                      jdb -trackallthreads -attach localhost:%d%n""";
    private static final String OVER =
            "detsim: seed %d ended at step %d, %.9f s, before it reached %s, so it did not wait for a debugger%n";
    private final long seed;
    private final Clock clock;
    private final Threads threads;
    private final StopAt when;
    private final PrintStream err;
    private boolean isDone;

    public DebuggerStop(long seed, Clock clock, Threads threads, StopAt when, PrintStream err) {
        this.seed = seed;
        this.clock = clock;
        this.threads = threads;
        this.when = when;
        this.err = err;
    }

    @Override
    public void run() {
        SimThread t = threads.running();
        if (!isDone && t != null && !t.dead && (clock.steps() >= when.step() || clock.now() >= when.nanos())) {
            isDone = true;
            tell(WAITS, clock.steps(), clock.now() / 1e9, t.process.host().name() + "/" + t.name(), when.port(),
                    when.port());
            await();
        }
    }

    /** The debugger comes in here. The frames below are those of the program, where the thread is about to go on. */
    private static void await() {
        try {
            throw new WaitsForDebugger();
        } catch (WaitsForDebugger here) {
            // the debugger has let it go on
        }
    }

    /** The run has ended. */
    public void ended(Outcome.End end) {
        if (!isDone) {
            tell(OVER, end.steps(), end.nanos() / 1e9, when.text());
        }
    }

    private void tell(String text, Object... rest) {
        Object[] all = new Object[rest.length + 1];
        all[0] = seed;
        System.arraycopy(rest, 0, all, 1, rest.length);
        DetsimMode.enterReal();
        try {
            err.printf(Locale.ROOT, text, all);
            err.flush();
        } finally {
            DetsimMode.exitReal();
        }
    }
}
