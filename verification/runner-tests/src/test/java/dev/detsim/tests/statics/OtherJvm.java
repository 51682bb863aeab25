package dev.detsim.tests.statics;

import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.ChildProcesses;
import dev.detsim.runner.jvm.Conditions;
import java.util.Optional;

/** Runs one seed in another JVM, whose classes are rewritten in another way than in this one. */
final class OtherJvm {
    private OtherJvm() {
    }

    /** Does nothing. */
    private record Idle(Class<?> type) implements Subject {
        @Override
        public Optional<String> method() {
            return Optional.empty();
        }

        @Override
        public SimBody body() {
            return sim -> {
            };
        }
    }

    public static void main(String[] args) throws Exception {
        var jvms = new ChildProcesses(System.getProperties(), new ChildProcesses.Printed(line -> {
        }, System.err::println));
        try (var jvm = jvms.start(OtherJvm.class, Conditions.SEES_RACES)) {
            System.out.println(jvm.run(new Idle(OtherJvm.class), RunOptions.of(1)).failure());
        }
    }
}
