package dev.detsim.junit.entry;

import dev.detsim.agent.AgentException;
import dev.detsim.junit.engine.SkipOption;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.jvm.launch.GradleWorker;
import dev.detsim.runner.jvm.launch.ProofLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Optional;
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
 * Fails a launcher session that would pass although {@code detsim.prove} has not checked its report. Only the end of the session comes after
 * all engines, and after all classes if the build tool runs them one by one.
 */
public final class SessionCheck implements LauncherSessionListener {
    private static final Deque<SessionCheck> OPEN = new ConcurrentLinkedDeque<>();

    /** A session that a test opens has nothing to do with the build's selection. */
    private final ProofScope scope = new ProofScope(OPEN.isEmpty() ? System.getProperties() : new Properties());
    /** Null unless this session owns the ledger. */
    private @Nullable Path ledger;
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
        if (ledger == null) {
            return;
        }
        System.clearProperty(ProofLedger.PROPERTY);
        var proof = ProofLedger.take(ledger);
        ledger = null;
        if (hasRun && !hasFailed) {
            scope.error(proof).map(AgentException::new).ifPresent(error -> {
                GradleWorker.showFailure(error);
                throw error;
            });
            scope.warning(proof).ifPresent(warning -> {
                System.err.println(warning);
                GradleWorker.show(warning);
            });
        }
    }

    private void prepareProof(LauncherDiscoveryRequest request) {
        if (System.getProperty(ProofLedger.PROPERTY) == null) {
            try {
                ledger = Files.createTempFile("detsim", ".proof");
            } catch (IOException e) {
                throw new UncheckedIOException("detsim.prove needs a temporary file: check java.io.tmpdir", e);
            }
            System.setProperty(ProofLedger.PROPERTY, ledger.toString());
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
            if (Requirements.missing().isEmpty()
                    && SkipOption.options(request.getConfigurationParameters()).get("detsim.prove").isPresent()) {
                Optional.ofNullable(OPEN.peekLast()).ifPresent(session -> session.prepareProof(request));
            }
        }
    }
}
