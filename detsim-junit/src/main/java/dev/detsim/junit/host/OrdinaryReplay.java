package dev.detsim.junit.host;

import dev.detsim.agent.AgentException;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs ordinary tests again as build tools do: by the launcher of the JUnit Platform, whose engine finds them. */
final class OrdinaryReplay {
    private static final String NOTHING =
            "detsim: none of these tests ran: %s. Check that they still exist and are compiled.";

    private OrdinaryReplay() {
    }

    /** Runs those methods, and all of a class that is named without any. */
    static boolean passes(Map<String, List<String>> tests, Map<String, String> parameters) {
        var outcome = new Outcome();
        var classes = tests.keySet().stream().<DiscoverySelector>map(
                name -> name.startsWith("[") ? DiscoverySelectors.selectUniqueId(name)
                        : DiscoverySelectors.selectClass(name))
                .toList();
        var request = LauncherDiscoveryRequestBuilder.request().selectors(classes).filters(new Named(tests))
                .configurationParameters(parameters).build();
        try (var session = LauncherFactory.openSession()) {
            session.getLauncher().execute(request, outcome);
        } catch (AgentException noTest) {
            System.err.println("detsim: " + noTest.getMessage());
        }
        if (!outcome.hasRun) {
            System.err.println(NOTHING.formatted(tests));
        }
        return outcome.hasRun && !outcome.hasFailed;
    }

    private record Named(Map<String, List<String>> tests) implements PostDiscoveryFilter {
        @Override
        public FilterResult apply(TestDescriptor test) {
            return FilterResult.includedIf(isInWhole(test) || test.getSource().filter(MethodSource.class::isInstance)
                    .map(MethodSource.class::cast).map(this::isNamed).orElse(true));
        }

        /** Returns whether a test is in a class or suite that is named without methods. */
        private boolean isInWhole(TestDescriptor test) {
            var name = test.getSource().orElse(null) instanceof ClassSource type ? type.getClassName()
                    : test.getUniqueId().toString();
            return List.of().equals(tests.get(name)) || test.getParent().filter(this::isInWhole).isPresent();
        }

        private boolean isNamed(MethodSource test) {
            return tests.entrySet().stream().anyMatch(one -> one.getValue().isEmpty()
                    ? (test.getClassName() + "$").startsWith(one.getKey() + "$")
                    : test.getClassName().equals(one.getKey()) && one.getValue().contains(test.getMethodName()));
        }
    }

    private static final class Outcome implements TestExecutionListener {
        private boolean hasRun;
        private boolean hasFailed;

        @Override
        public void executionSkipped(TestIdentifier test, String reason) {
            System.err.println("detsim: " + test.getDisplayName() + " was skipped: " + reason);
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            hasRun |= test.isTest();
            hasFailed |= result.getStatus() == TestExecutionResult.Status.FAILED;
            result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(System.err));
        }
    }
}
