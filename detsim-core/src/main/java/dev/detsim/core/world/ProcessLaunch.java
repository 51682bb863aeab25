package dev.detsim.core.world;

import dev.detsim.core.command.Launch;
import dev.detsim.core.driver.Reason;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.vm.ThreadQueue;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.RunLog;
import java.time.Instant;
import java.util.function.Supplier;

/** The start of a helper program by a simulated process. */
final class ProcessLaunch implements Launch {
    private final SimProcess parent;
    private final Threads threads;
    private final Clock clock;
    private final RunLog log;
    private final long pid;
    private final long started;

    ProcessLaunch(SimProcess parent, Threads threads, Clock clock, RunLog log) {
        this.parent = parent;
        this.threads = threads;
        this.clock = clock;
        this.log = log;
        pid = DetsimProcess.FIRST_CHILD_PID + parent.numbers().count("child process");
        started = parent.clock().at(clock.now());
    }

    @Override
    public long pid() {
        return pid;
    }

    @Override
    public ProcessHandle handle() {
        return SimProcess.handleOf(pid);
    }

    @Override
    public Instant startInstant() {
        return Instant.ofEpochMilli(parent.epochMillis(started));
    }

    @Override
    public long now() {
        return clock.now();
    }

    @Override
    public WaitQueue newQueue(Supplier<Reason> reason) {
        return new ThreadQueue(threads, clock, reason, false);
    }

    @Override
    public void warn(String sentence, String subject) {
        log.count(CounterNames.warning(sentence, subject), 1);
    }
}
