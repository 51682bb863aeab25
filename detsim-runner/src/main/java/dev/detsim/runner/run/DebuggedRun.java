package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.StopAt;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.plan.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Runs a seed in a JVM of its own, which lets a debugger in when the run has come to a step or a time. */
public final class DebuggedRun implements SeedRunner {
    /** Where IDEs look. */
    private static final int USUAL = 5005;

    private final Trial trial;
    private final StopAt when;

    private DebuggedRun(Trial trial, StopAt when) {
        this.trial = trial;
        this.when = when;
    }

    public static SeedRunner of(Trial trial, StopAt when) {
        if (trial.plan().seeds().count() > 1) {
            throw new IllegalArgumentException(
                    """
                            %s needs a single seed, but this test would run %d seeds. Select the failing seed, for example \
                            with -Ddetsim.seed=7."""
                            .formatted(Knob.STOP_AT.key(), trial.plan().seeds().count()));
        }
        return new DebuggedRun(trial, when);
    }

    @Override
    public RunResult run(RunOptions options, SimBody body) {
        var port = port();
        try (var jvm = trial.around().jvms().start(trial.subject().type(),
                trial.withPlanOptions(Conditions.debuggedAt(port)))) {
            return jvm.run(trial.subject(), options.stoppingAt(when.listening(port)));
        } catch (ProcessDied death) {
            throw new IllegalStateException("the JVM forked for the debugger " + death.getMessage(), death);
        }
    }

    /** The usual one, or if that is taken another. */
    private static int port() {
        for (var wanted : new int[] {USUAL, 0}) {
            try (var free = new ServerSocket(wanted, 1, InetAddress.getLoopbackAddress())) {
                return free.getLocalPort();
            } catch (IOException taken) {
                if (wanted == 0) {
                    throw new UncheckedIOException("""
                            no free port for the debugger on the loopback address; close another debugging session \
                            and try again""", taken);
                }
            }
        }
        throw new IllegalStateException("""
                no free port for the debugger on the loopback address; close another debugging session and try \
                again""");
    }
}
