package dev.detsim.junit.host;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.run.HostedBody;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.world.Containers;
import dev.detsim.junit.engine.Annotations;
import dev.detsim.junit.engine.Jupiter;
import dev.detsim.junit.engine.Simulations;
import dev.detsim.junit.extension.Aborts;
import dev.detsim.junit.extension.RunningTest;
import dev.detsim.junit.extension.WorldExtension;
import java.lang.reflect.AnnotatedElement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.opentest4j.TestAbortedException;

/** Runs a {@link LaunchedTest} in a world, or lists its cases. */
final class LaunchedBody implements HostedBody {
    private final LaunchedTest subject;
    private final Optional<Consumer<TestIdentifier>> listing;
    private final Class<? extends TestEngine> engine;
    private final Map<String, String> variables = new TreeMap<>();

    /** With a {@code listing}, the body passes each case to it instead of running the case. */
    LaunchedBody(LaunchedTest subject, Optional<Consumer<TestIdentifier>> listing) {
        this.subject = subject;
        this.listing = listing;
        this.engine = subject.test().isProperty() ? engine("net.jqwik.engine.JqwikTestEngine", "net.jqwik:jqwik")
                : engine(Jupiter.ENGINE, "org.junit.jupiter:junit-jupiter");
        Stream.<AnnotatedElement>concat(Stream.of(subject.test().method()),
                subject.test().owner().classes().stream().flatMap(Simulations::lineage))
                .flatMap(Annotations::on)
                .filter(annotation -> Annotations.name(annotation)
                        .matches("org\\.junit\\.jupiter\\..*IfEnvironmentVariable"))
                .map(condition -> Annotations.value(condition, "named").toString().strip())
                .forEach(name -> Optional.ofNullable(System.getenv(name))
                        .ifPresent(value -> variables.put(name, value)));
    }

    private static Class<? extends TestEngine> engine(String name, String artifact) {
        try {
            return Class.forName(name, false, LaunchedBody.class.getClassLoader()).asSubclass(TestEngine.class);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "this simulation needs the test engine [%s]: add %s to the test dependencies"
                            .formatted(name, artifact),
                    e);
        }
    }

    @Override
    public Class<?> host() {
        return subject.outermost();
    }

    /** A node does not see the real environment, but conditions such as {@code @EnabledIfEnvironmentVariable} must. */
    @Override
    public void prepare(Node node) {
        variables.forEach(node::variable);
    }

    @Override
    public void run(Sim sim) throws Throwable {
        RunningTest.begin(sim);
        Worlds.containers().ifPresent(Containers::leaveTest);
        var method = subject.test().method();
        var more = new HashMap<>(WorldLauncher.jupiterParameters(subject.parameters(), sim.seed()));
        more.put(WorldExtension.SIMULATION, "true");
        listing.ifPresent(_ -> more.put(WorldExtension.LIST, "true"));
        more.putAll(Map.of("jqwik.database", "", "jqwik.reporting.usejunitplatform", "true"));
        // With @Test, Jupiter finds the method twice: as a test, and as the template that @Simulation is.
        boolean isFoundTwice = Jupiter.isTest(method) && !Annotations.isPresent(method, Jupiter.TEST_TEMPLATE);
        PostDiscoveryFilter once = test -> FilterResult.includedIf(
                !isFoundTwice || !test.getUniqueId().getLastSegment().getType().equals("test-template"));
        var selector = subject.selector().isEmpty() ? subject.test().selector()
                : DiscoverySelectors.selectUniqueId(subject.selector());
        var outcome = new Outcome();
        WorldLauncher.withSession(engine.getConstructor().newInstance()).execute(
                WorldLauncher.request(List.of(selector),
                        Jupiter.isTest(method) ? once : new AsTestMethod(subject.test()), subject.parameters(), more),
                WorldLauncher.listeners(outcome, subject.parameters()));
        if (outcome.isDisabled && !outcome.hasPassed) {
            Worlds.count(CounterNames.DISABLED);
        }
        outcome.throwUnlessPassed();
    }

    private final class Outcome implements TestExecutionListener {
        private @Nullable Throwable failure;
        private @Nullable TestAbortedException aborted;
        private boolean hasMethod;
        private boolean hasPassed;
        private boolean isDisabled;

        @Override
        public void executionSkipped(TestIdentifier test, String reason) {
            aborted = new TestAbortedException("disabled: " + reason);
            isDisabled = true;
            list(test);
        }

        /** An invocation starts in spite of the listing if it cannot be prepared, or if the project deactivates conditions. */
        @Override
        public void executionStarted(TestIdentifier test) {
            list(test);
        }

        private void list(TestIdentifier test) {
            listing.filter(_ -> WorldExtension.isInvocation(test.getUniqueId())).ifPresent(cases -> cases.accept(test));
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            hasMethod |= test.getSource().filter(MethodSource.class::isInstance).isPresent();
            if (listing.isPresent() && WorldExtension.isInvocation(test.getUniqueId())) {
                return; // Its own sweep reports the result.
            }
            if (result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
                hasPassed |= test.isTest() || aborted == null && WorldExtension.isInvocation(test.getUniqueId());
                return;
            }
            var thrown =
                    result.getThrowable().orElseGet(() -> new AssertionError(test.getDisplayName() + ": " + result));
            if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
                aborted = Aborts.normalize(thrown);
            } else if (failure == null) {
                failure = thrown;
            } else if (failure != thrown) {
                failure.addSuppressed(thrown);
            }
        }

        void throwUnlessPassed() throws Throwable {
            if (failure != null) {
                throw failure;
            }
            if (hasPassed) {
                return;
            }
            if (aborted != null) {
                throw aborted;
            }
            if (hasMethod || !subject.selector().isEmpty()) {
                throw new TestAbortedException("the test has no such invocation under this seed");
            }
            throw new IllegalStateException(
                    "%s does not accept [%s] as a test: check the modifiers of the method and its classes"
                            .formatted(engine.getSimpleName(), subject.spoken()));
        }
    }
}
