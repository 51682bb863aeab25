package dev.detsim.core.world;

import dev.detsim.EscapeError;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.world.injection.Effects;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The nodes that stand for Testcontainers' containers in one world, and what happens to them around each test method. */
public final class Containers {
    private static final Faults ENUMERATED =
            Faults.swarm().only(FaultKind.KILL, FaultKind.RESET, FaultKind.SILENT_CONNECTION).quorum(0);

    private final Sim sim;
    private final DriverContext context;
    private final Effects effects;
    private final Runnable restartSearch;
    private final Runnable methodEnds;
    private final ContainerTimes times;
    private final boolean areTargets;
    /** The test's own node, if the calls to its stubs get faults. */
    private final List<Node> stubs;
    private final List<String> names = new ArrayList<>();
    private final List<Node> running = new ArrayList<>();
    private boolean isInTest = true;
    private boolean hasNewNode;
    private boolean hasFaults;

    Containers(Sim sim, Node test, DriverContext context, Effects effects, Runnable restartSearch,
            Runnable methodEnds) {
        this.methodEnds = methodEnds;
        this.sim = sim;
        this.context = context;
        this.effects = effects;
        this.restartSearch = restartSearch;
        RunPlan plan = context.plan();
        stubs = plan.settings().targetsStubs() && plan.faults().isPresent() ? List.of(test) : List.of();
        areTargets = plan.settings().get(PlanSettings.Option.TARGETS).isPresent();
        times = new ContainerTimes(plan.key(), areTargets);
    }

    /** Returns the simulation, which a plain JUnit test has no other access to. */
    public Sim sim() {
        return sim;
    }

    /** Reserves a node name: the server's own, or else that with a number, such as {@code postgres-2}. */
    public String newName(String server) {
        String name = server;
        for (int number = 2; isTaken(name); number++) {
            name = server + "-" + number;
        }
        names.add(name);
        return name;
    }

    private boolean isTaken(String name) {
        return names.contains(name) || context.hostNamed(name) != null;
    }

    /** Lets the test reach these ports of a container's node on {@code localhost}. */
    public void publish(Node node, Collection<Integer> ports) {
        ports.forEach(port -> context.publishedPorts().add(context.hostNamed(node.name()), port));
    }

    /** Adds the node of a container that has started, with sentences that say how the two differ. */
    public void started(Node node, List<String> notices) {
        running.add(node);
        hasNewNode |= !isInTest;
        WorldAccess.of(sim).count(CounterNames.CONTAINERS);
        notices.forEach(WorldAccess.of(sim)::warn);
        retarget();
    }

    /** Removes the node of a container that is about to stop. */
    public void stopping(Node node) {
        running.remove(node);
        context.publishedPorts().remove(node.name());
        retarget();
    }

    /** Returns the nodes of the containers that have started and not stopped, in the order of their starts. */
    public List<Node> nodes() {
        return List.copyOf(running);
    }

    /** Fails the run by something that is not simulated, and returns the error to throw. A plain JUnit test then runs unsimulated. */
    public EscapeError refuse(String what, String instead) {
        return WorldAccess.of(sim).refuse(what, instead);
    }

    /** Marks the start of a test method, after the {@linkplain ContainerTimes pause} for containers that the set-up has started. */
    public void enterTest() {
        if (hasNewNode) {
            hasNewNode = false;
            context.work(times::nextPause);
        }
        if (!running.isEmpty()) {
            restartSearch.run();
        }
        isInTest = true;
        retarget();
    }

    /** Marks the start of set-up or teardown code. */
    public void leaveTest() {
        if (isInTest) {
            methodEnds.run();
        }
        isInTest = false;
        retarget();
    }

    private void retarget() {
        if (hasFaults) {
            sim.heal();
        }
        hasFaults = areTargets && isInTest && !(running.isEmpty() && stubs.isEmpty());
        effects.calls.surveyStubs(hasFaults && !stubs.isEmpty() && effects.needsCallers());
        if (hasFaults) {
            sim.faults(ENUMERATED, Stream.concat(running.stream(), stubs.stream()).toList());
            effects.target(List.of()); // the test checks nothing after its last operation
        }
    }
}
