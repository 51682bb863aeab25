package dev.detsim.core.run;

import static java.util.Objects.requireNonNull;

import dev.detsim.Command;
import dev.detsim.CustomFault;
import dev.detsim.Episode;
import dev.detsim.Faults;
import dev.detsim.Integration;
import dev.detsim.Network;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.fault.CustomActions;
import dev.detsim.core.fault.CustomFaults;
import dev.detsim.core.fault.FaultActions;
import dev.detsim.core.fault.FaultReach;
import dev.detsim.core.fault.Nemesis;
import dev.detsim.core.node.SimNodes;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.time.Span;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.TestCounters;
import dev.detsim.core.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link dev.detsim.Sim}. */
final class WorldSim implements Sim {
    private static final long POLL_MILLIS = 10;
    private final World world;
    private final SimNodes nodes;
    private final Episodes episodes;
    private final FaultReach reach;
    private @Nullable Nemesis nemesis;
    private @Nullable CustomFaults customFaults;
    /** The names of all custom faults that the test has passed so far. */
    private final Set<String> customNames = new TreeSet<>();
    private boolean hasMissedFaults;
    private boolean hasHadFaults;

    WorldSim(World world) {
        this.world = world;
        nodes = world.nodes;
        reach = new FaultReach(nodes, world.drivers, world.effects, world.log);
        episodes = new Episodes(world.choices, world.log, world::startEpisode, this::heal);
    }

    private World here() {
        world.threads.checkInside("Sim");
        return world;
    }

    @Override
    public void command(String name, Command answer) {
        here().nodes.test().command(name, answer);
    }

    @Override
    public long seed() {
        return world.options.seed();
    }

    @Override
    public Duration now() {
        return Duration.ofNanos(world.clock.now());
    }

    @Override
    public long step() {
        return world.clock.steps();
    }

    private SimNodes addable() {
        here();
        return nodes;
    }

    @Override
    public Node node(String name) {
        return addable().add(name);
    }

    @Override
    public Node node(String name, String address) {
        return addable().add(name, address);
    }

    @Override
    public List<Node> nodes(String prefix, int count) {
        requireNonNull(prefix, "node name prefix is [null]: expected a prefix such as server");
        if (count < 1) {
            throw new IllegalArgumentException("node count for prefix [" + prefix + "] is [" + count + "]: expected 1"
                    + " or more");
        }
        List<Node> nodes = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            nodes.add(node(prefix + i));
        }
        return nodes;
    }

    @Override
    public Network network() {
        if (here().drivers.network() == null) {
            throw new IllegalStateException("the simulation has no network: add dev.detsim:detsim-net to the class"
                    + " path");
        }
        return world.drivers.network();
    }

    @Override
    public void faults(Faults faults, List<Node> targets) {
        faults(faults, targets, new CustomFault[0]);
    }

    @Override
    public void faults(Faults faults, List<Node> targets, CustomFault... custom) {
        here();
        finishFaults();
        if (nemesis != null) {
            nemesis.stop();
        }
        finishCustomFaults();
        requireNonNull(faults, "faults [null]: expected, for example, Faults.swarm()");
        var checked = nodes.checked(requireNonNull(targets, "fault targets [null]: expected a list of nodes"));
        var own = Arrays.asList(requireNonNull(custom, "custom faults [null]: expected zero or more CustomFaults"));
        CustomFaults.check(faults, own);
        own.forEach(fault -> customNames.add(fault.name()));
        var timelines = new CustomFaults(world.clock, new CustomActions(world.clock, world.choices, world.effects,
                world.log, world.events, nodes.test(), WorldAccess.of(this)), checked);
        Nemesis next = new Nemesis(world.clock, world.choices, world.effects, world.log,
                new FaultActions(world.effects, world.drivers, nodes, checked, reach), reach, timelines);
        String stream = episodes.nextFaultStream();
        next.start(world.options.plan(), faults, stream);
        timelines.start(world.options.plan(), faults, own, stream);
        customFaults = own.isEmpty() ? null : timelines;
        nemesis = next;
        world.faultsStart(checked.size());
    }

    private void finishFaults() {
        Nemesis current = nemesis;
        if (current != null) {
            world.effects.finish();
            hasMissedFaults |= current.awaitsFirstFault();
            hasHadFaults |= !current.awaitsFirstFault();
        }
    }

    private void finishCustomFaults() {
        CustomFaults current = customFaults;
        customFaults = null;
        if (current != null) {
            current.finish();
        }
    }

    /** Ends a test body that has not thrown. */
    void end() {
        CustomFaults.checkListed(world.options.plan(), Long.MAX_VALUE, customNames);
        if (world.drivers.network() != null) {
            world.drivers.network().verifyHolds();
        }
        finishFaults();
        world.effects.awaitRestart();
        world.uncaught.awaitStops(this::endFaults, world.effects::pauseUntil);
        world.effects.outages.count();
        reach.count();
        if (hasMissedFaults && !hasHadFaults) {
            world.log.count(CounterNames.ENDED_BEFORE_FAULTS, 1);
        }
    }

    private void endFaults() {
        stopNemesis();
        nodes.nodes().forEach(Node::resume);
    }

    private void stopNemesis() {
        if (nemesis != null) {
            nemesis.stop();
            nemesis = null;
        }
    }

    @Override
    public void heal() {
        here();
        finishFaults();
        stopNemesis();
        world.faultsEnd();
        if (world.drivers.network() != null) {
            world.drivers.network().heal();
        }
        nodes.nodes().forEach(Node::resume);
        finishCustomFaults();
        CustomFaults.checkListed(world.options.plan(), world.clock.now(), customNames);
    }

    @Override
    public void always(String invariant, BooleanSupplier holds) {
        always(invariant, 1, holds);
    }

    @Override
    public void always(String invariant, int every, BooleanSupplier holds) {
        here().invariants.add(invariant, every, holds);
    }

    @Override
    public void eventually(String goal, Duration within, BooleanSupplier holds) throws InterruptedException {
        here();
        requireNonNull(goal, "goal of eventually is [null]: expected a description of the condition");
        requireNonNull(holds, () -> "condition of eventually [" + goal + "] is [null]: expected a BooleanSupplier");
        long deadline = world.clock.now() + Span.nanos(within, () -> "timeout of eventually [" + goal + "] is");
        Goal wanted = new Goal(goal, holds, world.invariants.copies(), world.threads.running());
        while (!wanted.isReached()) {
            if (world.clock.now() >= deadline) {
                throw wanted.missed(within);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    @Override
    public boolean operation(String name, Node.Main what) throws Exception {
        here();
        requireNonNull(what, () -> "operation [" + name + "] is [null]: expected the code to run");
        String known = PlanText.test(requireNonNull(name, "operation name is [null]: expected a name such as order 7"));
        if (known.isEmpty()) {
            throw new IllegalArgumentException(
                    "operation name is [" + name + "]: expected a descriptive name such as order 7");
        }
        boolean runs = world.choices.does(known);
        if (runs) {
            what.run();
        }
        return runs;
    }

    @Override
    public void episodes(int count, Episode episode) throws Exception {
        here();
        episodes.run(count, requireNonNull(episode, "episode is [null]: expected the code to run"));
    }

    @Override
    public void allowUncaught(Class<? extends Throwable> type) {
        here().uncaught.allow(requireNonNull(type, "exception type [null]: expected the class of an exception"));
    }

    @Override
    public void count(String counter, long delta) {
        here().log.count(TestCounters.nameOf(requireNonNull(counter, "counter [null]: expected a name")), delta);
    }

    @Override
    public void onEnd(AutoCloseable resource) {
        here().resources.add(requireNonNull(resource, "resource of onEnd is [null]: expected an AutoCloseable"));
    }

    @Override
    public Integration integration() {
        return here().integration();
    }

    @Override
    public void neverLogs(String text) {
        if (text == null || text.isBlank()) {
            throw new IllegalArgumentException("text of neverLogs is [" + text + "]: expected a part of a log message");
        }
        here().log.symptoms.logs.forbid(text);
    }
}
