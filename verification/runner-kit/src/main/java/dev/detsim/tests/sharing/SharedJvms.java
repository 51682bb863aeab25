package dev.detsim.tests.sharing;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.jvm.ChildProcesses;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.jvm.SeedProcessPool;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.plan.Surroundings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps JVMs that a test run has closed for later runs. A kept JVM ends with this one. */
public final class SharedJvms implements SeedProcesses {
    /** Tests switch between a few sets of system properties. */
    private static final int MOST_OUTDATED = 4;

    /** Tests replace the standard streams, so each line goes to the current one. */
    private static final SharedJvms OF_THIS_JVM = new SharedJvms((test, conditions) -> new ChildProcesses(
            System.getProperties(),
            new ChildProcesses.Printed(line -> System.out.println(line), line -> System.err.println(line)))
            .start(test, conditions));

    private final SeedProcessPool pool;

    SharedJvms(SeedProcesses source) {
        pool = new SeedProcessPool(source, SharedJvms::properties, MOST_OUTDATED);
    }

    /** Makes all later test runs in this JVM share their other JVMs. */
    public static void enable() {
        Surroundings.takeJvmsFrom(Optional.of(OF_THIS_JVM));
    }

    static void disable() {
        Surroundings.takeJvmsFrom(Optional.empty());
    }

    @Override
    public SeedProcess start(Class<?> test, Conditions conditions) {
        return pool.start(test, conditions);
    }

    private static Map<Object, Object> properties() {
        var properties = new HashMap<>(System.getProperties());
        properties.remove(SummaryRow.DIRECTORY); // It differs in each build, and only this JVM reads it.
        return properties;
    }
}
