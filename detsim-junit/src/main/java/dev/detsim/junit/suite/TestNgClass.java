package dev.detsim.junit.suite;

import dev.detsim.junit.engine.Adopted;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;

/** A class of TestNG in the tree of detsim's engine. It keeps its ID and its methods. */
final class TestNgClass extends ReplacingDescriptor implements Adopted {
    private final ClassRun run;

    TestNgClass(TestDescriptor found, ClassRun run) {
        super(found);
        this.run = run;
        for (var test : List.copyOf(found.getChildren())) {
            found.removeChild(test);
            addChild(test);
        }
    }

    @Override
    public void execute(EngineExecutionListener listener) {
        listener.executionStarted(this);
        try {
            run.run(this);
            if (run.isReal()) {
                run.runAllPlainly(this);
            }
        } catch (RuntimeException | Error e) {
            listener.executionFinished(this, TestExecutionResult.failed(e));
            return;
        }
        reportChildren(this, listener);
        listener.executionFinished(this, run.failure().map(TestExecutionResult::failed)
                .or(() -> run.verdict(getUniqueId()).map(Result::result))
                .orElseGet(TestExecutionResult::successful));
    }

    private void reportChildren(TestDescriptor parent, EngineExecutionListener listener) {
        List.copyOf(parent.getChildren()).forEach(test -> report(test, listener));
        for (UniqueId id : run.dynamic(parent)) {
            var invocation = new DynamicNode(id, run.about(id), parent);
            parent.addChild(invocation);
            listener.dynamicTestRegistered(invocation);
            report(invocation, listener);
        }
    }

    private void report(TestDescriptor test, EngineExecutionListener listener) {
        var result = run.verdict(test.getUniqueId());
        var skipped = run.hasFailureIn(test.getUniqueId()) ? Optional.<String>empty()
                : result.isEmpty() ? Optional.of("not run: its class ended before this test started")
                        : result.get().about().skipped();
        if (skipped.isPresent()) {
            listener.executionSkipped(test, skipped.get());
            return;
        }
        listener.executionStarted(test);
        reportChildren(test, listener);
        listener.executionFinished(test, result.map(Result::result).orElseGet(TestExecutionResult::successful));
    }
}
