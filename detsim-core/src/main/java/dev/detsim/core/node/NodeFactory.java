package dev.detsim.core.node;

import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.InstalledDrivers;
import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.lifecycle.Processes;

/** The factory for the nodes of a world. It gives each node and its {@link Supervisor} their collaborators. */
public final class NodeFactory {
    private final ProcessFactory factory;
    private final Clock clock;
    private final Threads threads;
    private final Processes processes;
    private final InstalledDrivers drivers;
    private final RunLog log;
    private final EventLog events;

    /** Creates the factory. */
    public NodeFactory(ProcessFactory factory, Clock clock, Threads threads, Processes processes,
            InstalledDrivers drivers, RunLog log, EventLog events) {
        this.factory = factory;
        this.clock = clock;
        this.threads = threads;
        this.processes = processes;
        this.drivers = drivers;
        this.log = log;
        this.events = events;
    }

    SimNode create(Host host) {
        Machine machine = factory.newMachine(host);
        Supervisor supervisor = new Supervisor(machine, factory, clock, threads, processes, drivers, log, events);
        return new SimNode(machine, supervisor, clock, threads, processes, drivers, log);
    }
}
