package dev.detsim.junit.suite;

import static java.util.Objects.requireNonNull;

import dev.detsim.agent.AgentException;
import dev.detsim.runner.jvm.launch.PluginDaemon;
import dev.detsim.runner.jvm.launch.RelayedThrowable;
import dev.detsim.runner.jvm.launch.TestHost;
import dev.detsim.runner.jvm.launch.Work;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.reporting.ReportEntry;

/** The test JVM's end of a {@link SuiteHost}. Discovery, the build's listeners and all runs without simulation stay in the test JVM. */
final class RemoteSuites {
    private final TestHost host;
    private final Map<String, TestDescriptor> nodes = new HashMap<>();
    /** The exceptions of tests that have run here. Their copies come back with the results of their class. */
    private final Map<RelayedThrowable, Throwable> originals = new HashMap<>();

    private RemoteSuites(TestHost host) {
        this.host = host;
    }

    /**
     * Sends the trees to a daemon; empty if their tests have to be simulated in this JVM.
     *
     * @param simulations the roots of detsim's own engine
     */
    static Optional<RemoteSuites> open(Map<TestDescriptor, TestEngine> engines, List<TestDescriptor> simulations,
            Map<String, String> parameters, List<String> selectedIds) {
        List<? extends TestDescriptor> tops =
                engines.keySet().stream().flatMap(root -> root.getChildren().stream()).toList();
        var test = tops.stream().flatMap(top -> TestTree.classOf(top).stream()).findFirst();
        if (test.isEmpty() || System.getProperty(PluginDaemon.ADDED) == null || !canCopy(engines)) {
            return Optional.empty();
        }
        var names = tops.stream().map(top -> top.getUniqueId().toString()).sorted().toList();
        Optional<RemoteSuites> remote;
        try {
            remote = PluginDaemon.open(SuiteHost.class.getName(), parameters, test.get(),
                    () -> Work.ofClasses(names, parameters)).map(RemoteSuites::new);
        } catch (Exception e) {
            throw AgentException.of(e);
        }
        remote.ifPresent(daemon -> daemon.send(engines, simulations, selectedIds));
        return remote;
    }

    private static boolean canCopy(Map<TestDescriptor, TestEngine> engines) {
        return engines.keySet().stream().flatMap(root -> root.getDescendants().stream()).allMatch(MirroredNode::canCopy)
                && engines.values().stream().map(Object::getClass)
                        .allMatch(type -> Modifier.isPublic(type.getModifiers())
                                && Stream.of(type.getConstructors()).anyMatch(each -> each.getParameterCount() == 0));
    }

    private void send(Map<TestDescriptor, TestEngine> engines, List<TestDescriptor> simulations,
            List<String> selectedIds) {
        var trees = new ArrayList<SuiteMessage.Tree>();
        engines.forEach((root, engine) -> {
            root.accept(node -> nodes.put(node.getUniqueId().toString(), node));
            trees.add(new SuiteMessage.Tree(Optional.of(engine.getClass().getName()), MirroredNode.of(root)));
        });
        simulations.forEach(root -> trees.add(new SuiteMessage.Tree(Optional.empty(), MirroredNode.of(root))));
        call(new SuiteMessage.Trees(trees, selectedIds), UnaryOperator.identity(), () -> false);
    }

    /** Does the work of {@link EngineRun#simulate} in the daemon. */
    List<TestDescriptor> simulate(TestDescriptor root, UnitEvents events, BooleanSupplier isCanceled) {
        var remaining = (SuiteMessage.Remaining) call(new SuiteMessage.Simulate(root.getUniqueId().toString()),
                request -> answer(SuiteMessage.decode(request), events).encode(), isCanceled);
        return remaining.leaves().stream().map(this::node).toList();
    }

    void fallBack(String name, long tests, String reason) {
        call(new SuiteMessage.FallBack(name, tests, reason), UnaryOperator.identity(), () -> false);
    }

    /** Has the daemon print and save its closing table. */
    void end() {
        host.close();
    }

    private SuiteMessage call(SuiteMessage request, UnaryOperator<byte[]> answers, BooleanSupplier isCanceled) {
        try {
            return SuiteMessage.decode(host.exchange(request.encode(), answers, isCanceled));
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw AgentException.of(e);
        }
    }

    private SuiteMessage answer(SuiteMessage request, UnitEvents events) {
        if (request instanceof SuiteMessage.RunPlainly(SuiteClass tests)) {
            var results = new ArrayList<SuiteMessage.PlainResult>();
            events.runPlainly(tests).forEach((id, result) -> {
                var outcome = SuiteMessage.Outcome.of(result.result());
                outcome.thrown().ifPresent(copy -> originals.put(copy, result.thrown().orElseThrow()));
                results.add(new SuiteMessage.PlainResult(id, outcome, result.about()));
            });
            return new SuiteMessage.PlainResults(results);
        }
        ((SuiteMessage.Events) request).events().forEach(event -> report(event, node(event.node()), events));
        return new SuiteMessage.Nothing();
    }

    private void report(SuiteMessage.Event event, TestDescriptor node, UnitEvents events) {
        switch (event) {
            case SuiteMessage.Credited credited -> events.credit(node, credited.time());
            case SuiteMessage.Started _ -> events.executionStarted(node);
            case SuiteMessage.Added added -> events.add(node, result(added.outcome()));
            case SuiteMessage.Finished finished -> events.executionFinished(node, result(finished.outcome()));
            case SuiteMessage.Skipped skipped -> events.executionSkipped(node, skipped.reason());
            case SuiteMessage.Published published ->
                events.reportingEntryPublished(node, ReportEntry.from(published.values()));
            case SuiteMessage.Attached attached -> events.attach(node, attached.attachment());
            case SuiteMessage.Registered(String _, MirroredNode copy) -> {
                var test = new DynamicNode(UniqueId.parse(copy.id()), copy.about(), node);
                nodes.put(copy.id(), test);
                node.addChild(test);
                events.dynamicTestRegistered(test);
            }
        }
    }

    private TestExecutionResult result(SuiteMessage.Outcome outcome) {
        return outcome.toResult(
                outcome.thrown().map(copy -> originals.containsKey(copy) ? originals.get(copy) : copy.toThrowable()));
    }

    private TestDescriptor node(String id) {
        return requireNonNull(nodes.get(id), id);
    }
}
