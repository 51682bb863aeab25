package dev.detsim.junit.entry;

import dev.detsim.agent.AgentException;
import dev.detsim.junit.engine.SkipOption;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.jvm.launch.ConditionLedger;
import dev.detsim.runner.jvm.launch.GradleWorker;
import dev.detsim.runner.jvm.launch.ProofLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Properties;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Fails a launcher session that would pass although {@code detsim.prove} has not checked its report, or a condition of {@code detsim.conditions} is unmet. Only the end of the session comes after
 * all engines, and after all classes if the build tool runs them one by one.
 */
public final class SessionCheck implements LauncherSessionListener {
    private static final Deque<SessionCheck> OPEN = new ConcurrentLinkedDeque<>();

    /** A session that a test opens has nothing to do with the build's selection. */
    private final ProofScope scope = new ProofScope(OPEN.isEmpty() ? System.getProperties() : new Properties());
    /** Null unless this session owns the ledger. */
    private @Nullable Path ledger;
    /** Null unless this session owns the ledger of conditions. */
    private @Nullable Path conditions;
    private volatile boolean hasRun;
    private volatile boolean hasFailed;

    /** A project can deactivate the execution listeners that JUnit finds by itself, but not those that are registered here. */
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        OPEN.addLast(this);
        session.getLauncher().registerTestExecutionListeners(new SuiteEntry.End(), new Results());
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        OPEN.remove(this);
        closeConditions();
        closeProof();
    }

    /** A test that fails runs fewer seeds, so the conditions that it has missed are no further error. */
    private void closeConditions() {
        if (conditions == null) {
            return;
        }
        System.clearProperty(ConditionLedger.PROPERTY);
        var met = ConditionLedger.take(conditions);
        conditions = null;
        if (hasRun && !hasFailed) {
            show(met.table());
            met.error().ifPresent(SessionCheck::fail);
        }
    }

    private void closeProof() {
        if (ledger == null) {
            return;
        }
        System.clearProperty(ProofLedger.PROPERTY);
        var proof = ProofLedger.take(ledger);
        ledger = null;
        if (hasRun && !hasFailed) {
            scope.error(proof).ifPresent(SessionCheck::fail);
            scope.warning(proof).ifPresent(SessionCheck::show);
        }
    }

    private static void fail(String message) {
        var error = new AgentException(message);
        GradleWorker.showFailure(error);
        throw error;
    }

    private static void show(String text) {
        System.err.println(text);
        GradleWorker.show(text);
    }

    private static Path createLedger(String option, String property) {
        try {
            Path file = Files.createTempFile("detsim", ".ledger");
            System.setProperty(property, file.toString());
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(option + " needs a temporary file: check java.io.tmpdir", e);
        }
    }

    private void prepareConditions() {
        if (System.getProperty(ConditionLedger.PROPERTY) == null) {
            conditions = createLedger("detsim.conditions", ConditionLedger.PROPERTY);
        }
    }

    private void prepareProof(LauncherDiscoveryRequest request) {
        if (System.getProperty(ProofLedger.PROPERTY) == null) {
            ledger = createLedger("detsim.prove", ProofLedger.PROPERTY);
        }
        scope.add(request);
    }

    private final class Results implements TestExecutionListener {
        @Override
        public void testPlanExecutionStarted(TestPlan plan) {
            hasRun = true;
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                hasFailed = true;
            }
        }
    }

    /** A class of its own, because JUnit 5.7 has discovery listeners but no sessions. */
    public static final class Discovery implements LauncherDiscoveryListener {
        @Override
        public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
            SessionCheck session = OPEN.peekLast();
            if (session == null || !Requirements.missing().isEmpty()) {
                return;
            }
            var options = SkipOption.options(request.getConfigurationParameters());
            if (options.get("detsim.prove").isPresent()) {
                session.prepareProof(request);
            }
            if (options.get("detsim.conditions").filter(value -> value.strip().equalsIgnoreCase("fail")).isPresent()) {
                session.prepareConditions();
            }
        }
    }
}
