package dev.detsim.core.world;

import dev.detsim.core.process.Initializer;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.SeedReads;
import dev.detsim.core.world.lifecycle.Processes;
import org.jspecify.annotations.Nullable;

/** The ids, counters and hashes of the calling process. A shared class initializer has its own, because only one world runs it. */
final class ProcessIdentifiers extends DetsimIdentifiers {
    private final Threads threads;
    private final Processes processes;
    private final SeedReads seedReads;

    ProcessIdentifiers(Threads threads, Processes processes, SeedReads seedReads) {
        this.seedReads = seedReads;
        this.threads = threads;
        this.processes = processes;
    }

    @Override
    public long nextThreadId() {
        return processes.current().numbers().nextThreadId(initializer());
    }

    @Override
    public int count(String counter) {
        Initializer initializer = initializer();
        return initializer == null ? processes.current().numbers().count(counter) : initializer.count(counter);
    }

    @Override
    public int hashFor(Class<?> type) {
        seedReads.addHash(type);
        Initializer initializer = initializer();
        return initializer == null ? processes.current().numbers().nextHash(type) : initializer.hashFor(type);
    }

    @Override
    public long salt(long shared) {
        seedReads.addOrderOfSet();
        return initializer() == null ? processes.current().numbers().salt() : shared;
    }

    private @Nullable Initializer initializer() {
        SimThread thread = threads.running();
        return thread == null ? null : thread.initializer();
    }
}
