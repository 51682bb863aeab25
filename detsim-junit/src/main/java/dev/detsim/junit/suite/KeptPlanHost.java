package dev.detsim.junit.suite;

import dev.detsim.Delays;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.JvmOptions;
import dev.detsim.core.run.OwnLoggers;
import dev.detsim.junit.host.ReplayMain;
import dev.detsim.runner.SeedSweep;
import dev.detsim.runner.finding.TestOutcome;
import dev.detsim.runner.jvm.launch.TestHost;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.runner.session.SubjectRunner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.UniqueId;
import org.opentest4j.TestAbortedException;

/** Runs the kept plans of plain classes, and none of their seeds, for a test run that does not simulate plain tests. */
public final class KeptPlanHost implements TestHost {
    private final Map<String, String> parameters;
    private final Surroundings around;
    private final Settings settings;
    private final SubjectRunner runner;

    /** Creates a host for JUnit's configuration parameters. */
    public KeptPlanHost(Map<String, String> parameters) {
        this.around = ReplayMain.surroundings(parameters);
        this.parameters = parameters;
        this.settings =
                around.settings(around.options(name -> Optional.ofNullable(parameters.get(name)), parameters.keySet()));
        this.runner = new SubjectRunner(around, settings);
        OwnLoggers.begin();
    }

    @Override
    public List<Case> cases(String test) {
        return List.of();
    }

    @Override
    public List<String> run(Case test, BooleanSupplier isCanceled) throws Throwable {
        var suite = selection(Class.forName(test.test(), false, Thread.currentThread().getContextClassLoader()),
                test.selector().lines().toList());
        var sweeps = runner.plannedSubjects(suite).stream().map(SuiteClass.class::cast).distinct()
                .filter(this::startsOwnSweep).flatMap(subject -> subject.tests().stream()).toList();
        if (!sweeps.isEmpty()) {
            var others = SuiteBody.tests(suite).keySet().stream().filter(id -> !sweeps.contains(id)).toList();
            if (others.isEmpty() || runner.plannedSubjects(suite.selecting(others)).isEmpty()) {
                return List.of();
            }
            suite = suite.selecting(others);
        }
        return runPlans(suite, isCanceled);
    }

    private List<String> runPlans(SuiteClass suite, BooleanSupplier isCanceled) throws Throwable {
        var planned = runner.plannedSubjects(suite);
        if (planned.isEmpty()) {
            throw new TestAbortedException(
                    "no kept plan is for the selected tests of [%s] alone. A plan of several classes needs detsim.all"
                            .formatted(suite.type().getName()));
        }
        var session = runner.open(_ -> true, isCanceled);
        session.runPlans(settings.mode().isReplay() ? planned.getFirst() : suite, Suites.DEFAULTS);
        var result = session.finish();
        var failure = result.listed().stream().map(verdict -> verdict.outcome()).filter(TestOutcome::isFailed)
                .flatMap(outcome -> outcome.thrown().stream()).findFirst();
        if (failure.isPresent()) {
            throw failure.get();
        } else if (!result.refusals().isEmpty()) {
            throw new TestAbortedException("its plans cannot run: " + result.refusals().getFirst().reason());
        }
        return List.of();
    }

    /** A test that calls {@link SeedSweep} has run its plans itself, and rejects a simulation. Its plans do not say so, but one run does. */
    private boolean startsOwnSweep(SuiteClass tests) {
        if (tests.tests().isEmpty()) {
            return false;
        }
        var options = RunOptions.of(RunPlan.of(0).with(JvmOptions.current(around.system()))).heldUp(Delays.NONE)
                .shown(Printing.NOTHING).limited(Suites.DEFAULTS.timeLimit()).watched(settings.execution().watchdog());
        return around.runner().run(options, tests.body()).tests().values().stream()
                .flatMap(verdict -> verdict.failure().stream()).flatMap(thrown -> Stream.of(thrown.getStackTrace()))
                .anyMatch(frame -> frame.getClassName().equals(SeedSweep.class.getName()));
    }

    /** Returns the tests of a class that have one of these IDs, or are below one. */
    private SuiteClass selection(Class<?> type, List<String> selected) {
        var unit = TestUnit.ofClass(engine(UniqueId.parse(selected.getFirst()).getEngineId().orElseThrow()));
        var tests = SuiteBody.tests(suite(unit, type));
        var whole = suite(TestMethod.canRead(UniqueId.parse(selected.getFirst())) ? unit : unit.naming(tests), type);
        var ids = tests.keySet().stream()
                .filter(id -> selected.stream().anyMatch(own -> (id + "/").startsWith(LastingId.of(own) + "/")))
                .toList();
        return ids.size() == tests.size() ? whole : whole.selecting(ids);
    }

    private SuiteClass suite(TestUnit unit, Class<?> type) {
        return new SuiteClass(unit, type, List.of(), parameters, settings.plainTests().strict(), Optional.empty(),
                new SuiteClass.Order(settings.plainTests().after(), Optional.empty()));
    }

    private static Class<?> engine(String id) {
        return ServiceLoader.load(TestEngine.class).stream().filter(engine -> engine.get().getId().equals(id))
                .findFirst().map(ServiceLoader.Provider::type).orElseThrow(() -> new IllegalStateException(
                        "the test engine [%s] is not a service on the class path, so its kept plans cannot run: add -Ddetsim.all=true"
                                .formatted(id)));
    }

    @Override
    public void close() {
        runner.close();
    }
}
