package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import java.util.Map;
import net.jqwik.api.Example;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Engines that detsim knows nothing about are simulated too. The module {@code engines} tests those of other frameworks. */
class OtherEnginesTest {
    private static final Map<String, String> IN_WORLDS =
            Map.of("detsim.all", "true", "detsim.seeds", "1", "detsim.explain", "0", "detsim.races", "off");

    static class OfJqwik {
        @Example
        void runsOnASimulatedMachine() {
            assertThat(isSimulated()).isTrue();
        }
    }

    private static boolean isSimulated() {
        return "/usr/local/bin:/usr/bin:/bin".equals(System.getenv("PATH"));
    }

    /** Has one class with one failing test, which it reports only if {@link #reports} says so. */
    public static class FailingEngine implements TestEngine {
        @Override
        public String getId() {
            return "failing";
        }

        @Override
        public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
            var root = new EngineDescriptor(id, "failing");
            root.addChild(new AbstractTestDescriptor(id.append("test", name(request)), "fails",
                    ClassSource.from(OfJqwik.class)) {
                @Override
                public Type getType() {
                    return Type.TEST;
                }
            });
            return root;
        }

        String name(EngineDiscoveryRequest request) {
            return "fails";
        }

        boolean reports() {
            return true;
        }

        @Override
        public void execute(ExecutionRequest request) {
            var listener = request.getEngineExecutionListener();
            listener.executionStarted(request.getRootTestDescriptor());
            for (var test : reports() ? request.getRootTestDescriptor().getChildren() : List.<TestDescriptor>of()) {
                listener.executionStarted(test);
                listener.executionFinished(test, TestExecutionResult.failed(null));
            }
            listener.executionFinished(request.getRootTestDescriptor(), TestExecutionResult.successful());
        }
    }

    public static class SilentInWorlds extends FailingEngine {
        @Override
        boolean reports() {
            return !isSimulated();
        }
    }

    public static class WithOtherIds extends FailingEngine {
        @Override
        String name(EngineDiscoveryRequest request) {
            return request.getConfigurationParameters().get("testng.parallel").orElse("in the build");
        }
    }

    public static class WithParameter extends FailingEngine {
        public WithParameter(int unused) {
        }
    }

    @Test
    void jqwikIsSimulated() {
        var printed = Run
                .printed(() -> assertThat(Run.of(IN_WORLDS, List.of(selectClass(OfJqwik.class))).failures()).isEmpty());
        assertThat(printed).contains("1 test simulated, 0 not simulated, 0 failed");
    }

    @Test
    void aFailureWithoutAnExceptionFailsTheTest() {
        assertThat(runFailing(new FailingEngine())).contains("1 test simulated, 0 not simulated, 1 failed");
    }

    @Test
    void anEngineThatCannotRunItsTestsInAWorldRunsThemPlainly() {
        assertThat(runFailing(new SilentInWorlds())).contains("its engine has run none of its tests in a simulation");
        assertThat(runFailing(new WithOtherIds())).contains("its engine does not find the same tests again");
        assertThat(runFailing(new WithParameter(0))).contains("has no public constructor without parameters");
    }

    /** Checks that the engine's test fails, and returns the output. */
    private static String runFailing(TestEngine engine) {
        var summary = new SummaryGeneratingListener();
        var launcher = LauncherFactory.create(
                LauncherConfig.builder().enableTestEngineAutoRegistration(false).addTestEngines(engine).build());
        var printed = Run.printed(() -> launcher.execute(Run.request(IN_WORLDS, List.of()), summary));
        assertThat(summary.getSummary().getTestsFailedCount()).as(printed).isOne();
        return printed;
    }

    @Test
    void nothingIsSaidWhereNothingIsSimulated() {
        assertThat(Run.printed(() -> Run.of(Map.of("detsim.all", "false"), List.of(selectClass(OfJqwik.class)))))
                .doesNotContain("simulated");
    }
}
