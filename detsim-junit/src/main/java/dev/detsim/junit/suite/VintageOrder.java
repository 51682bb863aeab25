package dev.detsim.junit.suite;

import java.util.Comparator;
import java.util.List;
import org.junit.platform.engine.TestDescriptor;
import org.junit.runner.Description;
import org.junit.runner.manipulation.Sorter;
import org.junit.vintage.engine.descriptor.RunnerTestDescriptor;

/** Orders the methods of a JUnit 4 class. It is a class of its own, because a project need not have JUnit 4. */
final class VintageOrder {
    private VintageOrder() {
    }

    /** Has no effect on a runner that cannot sort its tests. */
    static void apply(TestDescriptor runner, List<String> methods) {
        new Sorter(Comparator.comparingInt((Description test) -> ListedMethodOrder.position(methods,
                String.valueOf(test.getMethodName()).replaceFirst("(?s)\\[.*", ""))))
                .apply(((RunnerTestDescriptor) runner).toRequest().getRunner());
    }
}
