package dev.detsim.core.world.output;

import dev.detsim.core.process.SimProcess;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.lifecycle.Processes;
import java.io.PrintStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The standard output and error of each simulated process, which the process may redirect. */
public final class StandardStreams extends DetsimStandardStreams {
    private final Processes processes;
    private final Threads threads;
    private final Output output;
    private final RunLog log;
    /** Preempts a thread whose time slice is over. */
    private final Consumer<SimThread> passCall;
    private boolean areLogsRead;

    /** Creates the streams of a world. Unless they are redirected, they write to {@code output}. */
    public StandardStreams(Processes processes, Threads threads, Output output, RunLog log,
            Consumer<SimThread> passCall) {
        this.passCall = passCall;
        this.threads = threads;
        this.processes = processes;
        this.output = output;
        this.log = log;
    }

    @Override
    public PrintStream out(PrintStream real) {
        SimProcess process = processes.current();
        if (process.out() == null) {
            setOut(output.out(real));
        }
        return process.out().get();
    }

    @Override
    public PrintStream err(PrintStream real) {
        SimProcess process = processes.current();
        if (process.err() == null) {
            setErr(output.err(real));
        }
        return process.err().get();
    }

    @Override
    public void setOut(@Nullable PrintStream stream) {
        areLogsRead |= stream != null && !output.owns(stream);
        processes.current().out(() -> stream);
    }

    @Override
    public void setErr(@Nullable PrintStream stream) {
        areLogsRead |= stream != null && !output.owns(stream);
        processes.current().err(() -> stream);
    }

    @Override
    public boolean isStandard(PrintStream stream) {
        return output.owns(stream);
    }

    @Override
    public void logsAreRead() {
        areLogsRead = true;
    }

    @Override
    public boolean areLogsRead() {
        return areLogsRead;
    }

    @Override
    public void logged(Object line, @Nullable Throwable thrown) {
        log.logged(line, thrown);
    }

    @Override
    public void beginEntry(Object entry) {
        SimThread thread = threads.running();
        if (thread != null) {
            log.symptoms.logs.begin(thread, entry);
        }
    }

    @Override
    public void endEntry(@Nullable Object logger, Object entry) {
        SimThread thread = threads.running();
        if (thread != null) {
            log.symptoms.logs.end(thread, logger, entry);
        }
    }

    @Override
    public void afterEntry() {
        SimThread thread = threads.running();
        if (thread != null && thread.logging == null && processes.throttle().isOn()) {
            passCall.accept(thread);
        }
    }

    @Override
    public void endsThread(@Nullable Throwable exception) {
        SimThread thread = threads.running();
        if (thread != null) {
            log.symptoms.endsThread(thread, exception);
        }
    }

    @Override
    public void failsFuture(Throwable exception) {
        SimThread thread = threads.running();
        if (thread != null) {
            log.symptoms.futures.failed(thread, exception);
        }
    }

    @Override
    public void readsFuture(Object source) {
        SimThread thread = threads.running();
        if (thread != null) {
            log.symptoms.futures.read(thread, source);
        }
    }

    /** Shows or keeps bytes that a shared logger prints for a thread of this world. Call in real mode. */
    void show(PrintStream real, boolean isError, byte[] bytes, int from, int length) {
        output.show(real, isError, bytes, from, length);
    }
}
