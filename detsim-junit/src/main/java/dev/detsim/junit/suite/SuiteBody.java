package dev.detsim.junit.suite;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.TestList;
import dev.detsim.core.run.HostedBody;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.world.Containers;
import dev.detsim.junit.engine.SimulationFilter;
import dev.detsim.junit.host.ForeignClasses;
import dev.detsim.junit.host.WorldLauncher;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.jvm.SilentInput;
import dev.detsim.runner.sweep.LeakedThreadsError;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Runs the tests of a class by an engine of their own, in the world. */
record SuiteBody(SuiteClass suite) implements HostedBody {
    private static final Duration WHILE = Duration.ofSeconds(1);
    /** That of a worker of Gradle is at its end. */
    private static final boolean INPUT_IS_OPEN =
            LaunchTool.of(System.getProperties(), System.getenv()).kind() != LaunchTool.Kind.GRADLE;

    @Override
    public Class<?> host() {
        return suite.type();
    }

    @Override
    public boolean hasConditions() {
        return false;
    }

    @Override
    public void prepare(Node node) {
        OuterSettings.OF_THIS_JVM.handTo(node);
    }

    /** An exception in another thread, which a plain JVM prints and forgets, is counted only; and so is a thread that is left. */
    @Override
    public void run(Sim sim) throws Throwable {
        var isStrict = suite.strict() || Worlds.settings().get(PlanSettings.Option.STRICT).isPresent();
        if (!isStrict) {
            sim.allowUncaught(Throwable.class);
        }
        prepareProcess();
        QuarkusTests.prepareProcess(suite.classNames());
        var recorder = suite.unit().isJoint() ? TestRecorder.ofJointRun()
                : new TestRecorder(TestSink.of(Worlds.tests()), suite.last());
        try {
            run(Worlds.settings().get(PlanSettings.Option.AFTER).map(TestList::parse)
                    .orElse(suite.before()), recorder,
                    suite.order().isJudged() ? recorder : new TestRecorder(TestSink.withoutResults(), Optional.empty()),
                    WorldLauncher.parameters(suite.parameters(), sim.seed()));
        } catch (RuntimeException | AssertionError e) {
            if (!suite.unit().isJoint()) {
                throw e;
            }
            recorder.failOutsideTests(e); // A session listener must not hide the failure of a test.
            recorder.throwFirst();
        }
        if (!isStrict) {
            recorder.throwFirst();
        }
        var left = threadsLeft();
        left.forEach(name -> Worlds.count(CounterNames.LEAKED_THREAD + name));
        if (isStrict && !left.isEmpty()) {
            recorder.failOutsideTests(new LeakedThreadsError(suite.spoken(), left));
        }
        recorder.throwFirst();
    }

    /** Prepares the calling world for plain tests. */
    static void prepareProcess() {
        if (INPUT_IS_OPEN) {
            System.setIn(new SilentInput());
        }
        Worlds.containers().ifPresent(Containers::leaveTest);
    }

    /** Runs the tests on the calling thread without simulation, and returns their results in the order in which they ended. */
    Map<String, Result> runPlainly() {
        QuarkusTests.load(suite.classNames());
        var results = new LinkedHashMap<String, Result>();
        var recorder = new TestRecorder((id, failure, about) -> results.put(id, Result.ofPlainRun(failure, about)),
                Optional.empty());
        run(suite.before(), recorder, new TestExecutionListener() {
        }, Map.of());
        recorder.engineFailure().ifPresent(failure -> results.put(TestRecord.WHOLE, Result.ofEngine(failure)));
        return results;
    }

    /** Runs the tests after some others, with these parameters besides their own. The events of other classes go to {@code others}. */
    private void run(List<String> before, TestExecutionListener listener, TestExecutionListener others,
            Map<String, String> more) {
        QuarkusTests.launch(suite.classNames(), () -> launch(before, listener, others, more));
    }

    private void launch(List<String> before, TestExecutionListener listener, TestExecutionListener others,
            Map<String, String> more) {
        if (before.isEmpty()) {
            var engine = suite.unit().newEngine();
            (suite.unit().isJoint() ? WorldLauncher.withOwnListeners(engine) : WorldLauncher.withSession(engine))
                    .execute(request(more), WorldLauncher.listeners(listener, suite.parameters()));
            return;
        }
        Stream<String> own = suite.tests().isEmpty() ? Stream.of(suite.type().getName())
                : suite.tests().stream().map(id -> TestSequence.nameOf(suite.type(), id, suite.parameters()));
        new TestSequence(Stream.concat(before.stream(), own).distinct().toList(), loader(),
                suite.parameters())
                .run(isLast -> isLast ? listener : others, more);
    }

    private ClassLoader loader() {
        return ForeignClasses.inUse().map(ClassLoader.class::cast).orElse(suite.type().getClassLoader());
    }

    /** Those that would keep a JVM alive a while after the last test, without this one. */
    private static List<String> threadsLeft() throws InterruptedException {
        if (!threads().isEmpty()) {
            Thread.sleep(WHILE);
        }
        return threads();
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> !thread.isDaemon()).map(Thread::getName)
                .filter(name -> !name.equals("main")).sorted().toList();
    }

    /** Returns the tests that are known before the class runs, by their IDs. Makes no world. */
    static Map<String, TestMethod> tests(SuiteClass suite) {
        var plan = WorldLauncher.of(suite.unit().newEngine()).discover(new SuiteBody(suite).request(Map.of()));
        var tests = new LinkedHashMap<String, TestMethod>();
        plan.getRoots().stream().flatMap(root -> plan.getDescendants(root).stream())
                .filter(test -> !isEngine(test) && plan.getDescendants(test).stream().allMatch(SuiteBody::isEngine))
                .forEach(test -> tests.put(LastingId.of(test.getUniqueId()), TestMethod.of(test)));
        return tests;
    }

    private static boolean isEngine(TestIdentifier test) {
        return TestTree.isEngine(test.getUniqueIdObject().getLastSegment());
    }

    /** Returns whether a test is a simulation, which detsim's engine runs. A suite has that engine among its own. */
    static boolean isSimulation(TestDescriptor test) {
        return SimulationFilter.isSimulation(test) || TestTree.isSimulation(test.getUniqueId());
    }

    private LauncherDiscoveryRequest request(Map<String, String> more) {
        return WorldLauncher.request(selectors(), test -> FilterResult.includedIf(!isSimulation(test)
                && (suite.unit().hasJavaNames() || TestTree.isIdleEngine(test)
                        || suite.includes(LastingId.of(test.getUniqueId())))),
                suite.parameters(), more);
    }

    /** Not every engine resolves the IDs of its tests, least of all within a suite. So other engines get whole classes, which are then filtered. */
    private List<? extends DiscoverySelector> selectors() {
        var unit = suite.unit();
        if (unit.hasJavaNames() && !suite.tests().isEmpty()) {
            return suite.tests().stream().map(id -> selectUniqueId(id)).toList();
        }
        return unit.isSingleClass() ? List.of(selectClass(QuarkusTests.loaded(suite.type())))
                : unit.hasOnlyClasses()
                        ? unit.classes().stream().map(name -> selectClass(loader(), name)).toList()
                        : unit.roots().stream().map(id -> selectUniqueId(id)).toList();
    }
}
