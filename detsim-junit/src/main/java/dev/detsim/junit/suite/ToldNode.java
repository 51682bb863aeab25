package dev.detsim.junit.suite;

import java.util.Optional;
import java.util.function.IntPredicate;
import org.junit.jupiter.engine.execution.JupiterEngineExecutionContext;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.hierarchical.Node;

/**
 * Does what happened in worlds: fails by the same exception, is skipped for the same reason, and registers the same dynamic tests.
 *
 * @param node the node of the tree
 * @param run  what became of its class
 */
record ToldNode(SuiteNode node, ClassRun run) implements Node<JupiterEngineExecutionContext> {
    private static final String NOT_RUN = "not run: under every seed, the simulation ended before this test started";

    @Override
    public SkipResult shouldBeSkipped(JupiterEngineExecutionContext context) {
        if (run.hasFailureIn(node.getUniqueId()) || (node.isTop() && run.failure().isPresent())) {
            return SkipResult.doNotSkip();
        }
        return verdict().isEmpty() && !node.isContainer() ? SkipResult.skip(NOT_RUN)
                : about().flatMap(About::skipped).map(SkipResult::skip).orElseGet(SkipResult::doNotSkip);
    }

    /** A container that failed before all of its tests in all worlds reports none of them, as on a plain JVM. */
    @Override
    public JupiterEngineExecutionContext before(JupiterEngineExecutionContext context) throws Exception {
        if (!node.getChildren().isEmpty() && !run.hasAnyIn(node.getUniqueId())) {
            end();
        }
        return context;
    }

    @Override
    public JupiterEngineExecutionContext execute(JupiterEngineExecutionContext context, DynamicTestExecutor executor)
            throws Exception {
        report(context, after -> after == 0);
        var dynamic = run.dynamic(node);
        for (var next = 0; next < dynamic.size(); next++) {
            var id = dynamic.get(next);
            var test = new SuiteNode(new DynamicNode(id, run.about(id), node), run);
            node.addChild(test);
            executor.execute(test);
            var ended = next + 1;
            report(context, after -> after == ended);
        }
        executor.awaitFinished();
        return context;
    }

    /** Tells what was reported after so many children. */
    private void report(JupiterEngineExecutionContext context, IntPredicate now) {
        about().stream().flatMap(about -> about.reported().stream()).filter(entry -> now.test(entry.after()))
                .forEach(entry -> context.getExecutionListener().reportingEntryPublished(
                        node.found(entry.test()), ReportEntry.from(entry.values())));
    }

    /** The children of a class are no part of what it executes. */
    @Override
    public void after(JupiterEngineExecutionContext context) throws Exception {
        if (!node.hasDynamic()) {
            report(context, after -> after > 0);
        }
        end();
    }

    private void end() throws Exception {
        var failure = run.failure().filter(_ -> node.isTop()).or(() -> verdict().flatMap(Result::thrown));
        if (failure.isPresent()) {
            throw ToldNode.<RuntimeException>unchecked(failure.get());
        }
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> RuntimeException unchecked(Throwable failure) throws T {
        throw (T) failure;
    }

    private Optional<About> about() {
        return verdict().map(Result::about);
    }

    private Optional<Result> verdict() {
        return run.verdict(node.getUniqueId());
    }
}
