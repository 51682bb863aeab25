package dev.detsim.core.node;

import dev.detsim.core.driver.FileTable;
import dev.detsim.core.driver.Host;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.process.FileLimit;
import dev.detsim.core.process.Numbers;
import dev.detsim.core.process.ProcessId;
import dev.detsim.core.process.Region;
import dev.detsim.core.process.Settings;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.random.SeedInput;
import dev.detsim.core.time.Clock;
import dev.detsim.core.time.NodeClock;
import dev.detsim.core.time.StartDate;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.lifecycle.Processes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The factory for the processes of a world. It chooses each process's id and limit of open files from the seed. */
public final class ProcessFactory {
    private final Region region;
    private final List<Settings> settings = new ArrayList<>();
    private final StartDate date;
    private final Clock clock;
    private final Threads threads;
    private final Processes processes;
    private final EventLog events;
    private final DetsimHolderTable bodyStatics;

    /** Creates the factory. All processes share the static fields of {@code testClass}, if it is not null. */
    public ProcessFactory(RunPlan plan, StartDate date, Clock clock, Threads threads, Processes processes,
            EventLog events,
            @Nullable String testClass) {
        region = plan.settings().get(PlanSettings.Option.LOCALE).isPresent() ? Region.USUAL
                : Region.drawn(threads.seed.read(SeedInput.MACHINE));
        this.date = date;
        this.clock = clock;
        this.threads = threads;
        this.processes = processes;
        this.events = events;
        bodyStatics = DetsimHolderTable.ofBody(testClass);
    }

    /** Creates a machine whose locale and time zone are chosen from the seed. */
    Machine newMachine(Host host) {
        settings.add(new Settings(host.name(), region));
        return new Machine(host, settings.getLast(), new NodeClock());
    }

    /** Notes the secrets among the system properties that the processes have set. Call it in real mode or after the run. */
    public void learnSecrets() {
        List.copyOf(settings).forEach(Settings::learnSecrets);
    }

    /** Creates the process of the test body. It has no limit of open files, because it may run the clients of all nodes. */
    SimProcess newBody(Machine machine, int incarnation) {
        SimProcess body = create(machine, incarnation, bodyStatics,
                ProcessId.ofBody(machine.host().number(), incarnation), new FileTable());
        body.logging = new DetsimLogging(bodyStatics, null);
        processes.setBody(body);

        if (!region.equals(Region.USUAL)) {
            events.add(Kind.PROCESS, machine.host().name(), () -> "starts with " + region);
        }
        return body;
    }

    /** Creates a process of a node; {@code incarnation} is 1 for the node's first process. */
    SimProcess newProcess(Machine machine, int incarnation) {
        String node = machine.host().name();
        long key = threads.seed.read(SeedInput.MACHINE);
        DetsimHolderTable statics = bodyStatics.beside();
        ProcessId id = ProcessId.drawn(key, machine.host().number(), incarnation,
                () -> events.add(Kind.PROCESS, node, () -> "sees process ID 1, as in a container"));
        FileTable files = FileLimit.drawn(key,
                limit -> events.add(Kind.PROCESS, node, () -> "reaches its limit of " + limit + " open files"));
        SimProcess process = create(machine, incarnation, statics, id, files);
        process.logging = new DetsimLogging(statics, processes.body().logging);
        return process;
    }

    private SimProcess create(Machine machine, int incarnation, DetsimHolderTable statics, ProcessId id,
            FileTable files) {
        Numbers numbers = threads.numbersOf(machine.host().name(), incarnation);
        var process = new SimProcess(machine.host(), incarnation, statics, machine.settings(),
                new SimProcess.Birth(id, numbers, machine.clock(), date, clock.now(), files));
        processes.add(process);
        return process;
    }
}
