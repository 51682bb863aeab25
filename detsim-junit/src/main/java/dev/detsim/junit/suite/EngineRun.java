package dev.detsim.junit.suite;

import static java.util.Objects.requireNonNull;

import dev.detsim.junit.extension.Requirements;
import dev.detsim.junit.host.SessionListeners;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;

/** Executes the tree of one engine: first each {@link TestUnit} in worlds, and then all remaining tests in a plain run. */
final class EngineRun {
    private static final boolean CAN_CANCEL = Requirements.hasClass("org.junit.platform.engine.CancellationToken");
    private static final String UNSELECTED = "detsim.all does not select it";

    private final Suites suites;
    private final TestEngine engine;
    private final TestDescriptor root;
    private final List<ClassRun> units = new ArrayList<>();
    /** The leaves that run without simulation. */
    private final Set<TestDescriptor> plain = new LinkedHashSet<>();

    /** Divides a tree, to which all filters have been applied, into units. */
    EngineRun(Suites suites, TestEngine engine, TestDescriptor root) {
        this.suites = suites;
        this.engine = engine;
        this.root = root;
        List<TestDescriptor> tops = List.copyOf(root.getChildren());
        tops.stream().flatMap(TestTree::leaves).filter(leaf -> !suites.isSelected(leaf)).forEach(plain::add);
        var classes = tops.stream().flatMap(top -> TestTree.classOf(top).stream()).toList();
        boolean isCoupled = classes.size() < tops.size()
                || (engine.getId().equals(TestMethod.TESTNG) && Couplings.areCoupled(classes));
        if (!isCoupled) {
            tops.stream().filter(top -> !plain.containsAll(TestTree.leaves(top).toList()))
                    .forEach(top -> units.add(new ClassRun(suites, engine, top, this::isSimulated)));
        } else if (plain.isEmpty()) {
            units.add(new ClassRun(suites, engine, root, this::isSimulated));
        } else {
            TestTree.leaves(root).forEach(plain::add);
        }
    }

    List<ClassRun> units() {
        return units;
    }

    private boolean isSimulated(TestDescriptor leaf) {
        return !plain.contains(leaf);
    }

    void execute(ExecutionRequest request) {
        var events = new EngineEvents(request);
        try {
            BooleanSupplier isCanceled = () -> CAN_CANCEL && request.getCancellationToken().isCancellationRequested();
            var remaining = new LinkedHashSet<>(suites.remote().map(daemon -> daemon.simulate(root, events, isCanceled))
                    .orElseGet(() -> simulate(events, isCanceled)));
            if (units.isEmpty() || !remaining.isEmpty()) {
                new PlainExecution(engine, suites.request(), request).run(remaining, events);
                events.unannounced().stream().filter(top -> TestTree.classOf(top).isPresent() && top.isContainer())
                        .forEach(
                                top -> suites.fallBack(nameOf(top), count(TestTree.leaves(top)),
                                        "its engine did not list it before the run"));
            }
        } catch (RuntimeException | Error e) {
            events.failAll(e);
            throw e;
        } finally {
            events.finishAll();
        }
    }

    /** Runs all units in worlds, and returns the leaves that are left for the plain run. */
    List<TestDescriptor> simulate(UnitEvents events, BooleanSupplier isCanceled) {
        listUnselected();
        if (!units.isEmpty()) {
            events.executionStarted(root);
            suites.cancelWhen(isCanceled);
            var agenda = suites.agenda();
            var byWaiting = agenda.inOrder(units).stream().collect(Collectors.partitioningBy(agenda::awaitsSearch));
            requireNonNull(byWaiting.get(false)).forEach(unit -> simulate(unit, events));
            for (var unit : requireNonNull(byWaiting.get(true))) {
                agenda.search();
                simulate(unit, events);
            }
            runJointly(events);
        }
        return List.copyOf(plain);
    }

    private void simulate(ClassRun unit, UnitEvents events) {
        var top = unit.top();
        if (suites.isCanceled() && !unit.hasRun()) {
            unit.roots().forEach(node -> events.executionSkipped(node, "the run was canceled"));
            return;
        }
        events.credit(top, suites.agenda().timeAhead(unit).plus(unit.timeSoFar()));
        if (!SkipHints.mayBeSkipped(top)) {
            events.executionStarted(top);
        }
        long start = System.nanoTime();
        Optional<ClassResults> results;
        try {
            results = unit.run(events);
        } catch (RuntimeException | Error e) {
            events.executionStarted(top);
            events.add(top, TestExecutionResult.failed(e));
            if (!top.isRoot() && TestTree.leaves(top).allMatch(this::isSimulated)) {
                events.executionFinished(top, TestExecutionResult.successful());
            }
            return;
        } finally {
            var _ = Thread.interrupted(); // As in JUnit's engines, an interrupt ends only the current class.
        }
        events.credit(top, Duration.ofNanos(System.nanoTime() - start));
        results.ifPresentOrElse(own -> new ResultReporter(own, events, this::isSimulated).report(top),
                () -> TestTree.leaves(top).forEach(plain::add));
    }

    /** After a failure in a world, the build fails anyway, and the joint run would mostly repeat that failure. */
    private void runJointly(UnitEvents events) {
        var passed = units.stream().filter(unit -> !unit.passedTests().isEmpty()).toList();
        if (suites.isCanceled() || passed.isEmpty() || !suites.allowsJointRun()
                || !(suites.isJointReplay() || needJointRun(passed))) {
            return;
        } else if (units.stream().anyMatch(ClassRun::hasFailedInWorld)) {
            suites.print(
                    "detsim: the joint run of all classes of [%s] was skipped, because a test has failed. It checks the teardown that they share"
                            .formatted(engine.getId()));
            return;
        }
        try {
            suites.runJointly(ClassRun.jointly(passed)).map(TestExecutionResult::failed)
                    .ifPresent(result -> events.add(root, result));
        } catch (RuntimeException | Error e) {
            events.add(root, TestExecutionResult.failed(e));
        }
    }

    private boolean needJointRun(List<ClassRun> passed) {
        return SessionListeners.hasOwn() || (passed.stream().mapToInt(ClassRun::worlds).sum() > 1
                && (passed.stream().anyMatch(ClassRun::hasSharedResources) || EngineHooks.exist(engine,
                        passed.stream().<Class<?>>map(ClassRun::type).toList(), suites.settings())));
    }

    /** Adds the tests that get no simulation to the closing table. Those of detsim's own engine in a suite are simulated by that engine. */
    private void listUnselected() {
        for (var top : root.getChildren()) {
            var leaves = TestTree.leaves(top)
                    .filter(leaf -> plain.contains(leaf) && !TestTree.isSimulation(leaf.getUniqueId()))
                    .toList();
            if (!leaves.isEmpty()) {
                suites.addUnsimulated(nameOf(top), count(leaves.stream()), leaves.stream().allMatch(suites::isSelected)
                        ? "it must run together with tests that detsim.all does not select" : UNSELECTED);
            }
        }
    }

    private static String nameOf(TestDescriptor top) {
        return top.getSource().flatMap(TestTree::classNameOf).orElseGet(top::getLegacyReportingName);
    }

    private static long count(Stream<TestDescriptor> leaves) {
        return Math.max(1, leaves.filter(TestDescriptor::isTest).count());
    }
}
