package dev.detsim.junit.host;

import dev.detsim.Delays;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.JvmOptions;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.jvm.launch.TestHost;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.runner.run.Tally;
import dev.detsim.runner.session.SubjectRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the simulations of one test run in this JVM. */
public final class SimulationHost implements TestHost {
    /** Number of seeds after which a test that a condition has always disabled counts as skipped. */
    private static final int SEEDS_TO_SKIP = 3;

    private final Surroundings around;
    private final Map<String, String> parameters;
    private final Settings settings;
    /** The defaults of prepared subjects. Those of a property take a run to compute. */
    private final Map<Subject, Defaults> prepared = new HashMap<>();
    /** Created for the first simulation, so that a run without simulations prints and writes nothing. */
    private @Nullable SubjectRunner runner;

    /** Creates a host in the real environment. */
    public SimulationHost(Map<String, String> parameters) {
        this(parameters, ReplayMain.surroundings(parameters));
    }

    /** Throws if an option is misspelled or invalid. */
    public SimulationHost(Map<String, String> parameters, Surroundings around) {
        this.around = around;
        this.parameters = parameters;
        var options = around.options(name -> Optional.ofNullable(parameters.get(name)), parameters.keySet());
        options.warnings().forEach(warning -> around.console().err().println("detsim: warning: " + warning));
        this.settings = around.settings(options);
    }

    /** Lists the cases in a world of their own, because argument providers may depend on {@code @BeforeAll} or on extensions. */
    @Override
    public List<Case> cases(String reference) {
        var test = checked(reference);
        var cases = new ArrayList<Case>();
        var body = new LaunchedBody(new LaunchedTest(test, 0, "", parameters),
                Optional.of(found -> cases
                        .add(new Case(reference, cases.size() + 1, found.getUniqueId(), found.getDisplayName()))));
        var plan = RunPlan.of(0).with(JvmOptions.current(System.getProperties()));
        var result = around.runner().run(RunOptions.of(plan).heldUp(Delays.NONE).shown(Printing.NOTHING)
                .limited(settings.overrides().timeLimit().orElse(AnnotationDefaults.of(test).timeLimit()))
                .watched(settings.execution().watchdog()), body);
        if (Tally.hasFailed(result)) {
            return List.of();
        }
        runner().checkPlans(cases.stream().map(one -> subject(test, one)).toList());
        var planned = cases.stream().filter(one -> Planner.isPlanFor(subject(test, one), settings)).toList();
        return planned.isEmpty() ? cases : planned;
    }

    @Override
    public void prepare(Case one) throws Throwable {
        var test = checked(one.test());
        var subject = subject(test, one);
        var defaults = defaults(test, subject);
        prepared.put(subject, defaults);
        runner().prepare(subject, defaults);
    }

    @Override
    public Duration timeAhead(Case one) {
        return runner().timeAhead(subject(checked(one.test()), one));
    }

    @Override
    public List<String> run(Case one, BooleanSupplier isCanceled) throws Throwable {
        var test = checked(one.test());
        var subject = subject(test, one);
        var session = runner().open(_ -> true, isCanceled);
        var known = prepared.remove(subject);
        session.run(subject, known == null ? defaults(test, subject) : known, one.left(), SimulationHost::isDisabled);
        var verdict = session.finish().whole();
        var thrown = verdict.outcome().thrown();
        if (thrown.isPresent()) {
            throw thrown.get();
        }
        if (one.number() == 0) {
            runner().checkPlans(List.of(subject(test, one)));
        }
        return verdict.incomplete().stream().map(Coverage::text).toList();
    }

    private static boolean isDisabled(Tally soFar) {
        return soFar.seeds() >= SEEDS_TO_SKIP && soFar.aborted() == soFar.seeds()
                && soFar.counters().containsKey(CounterNames.DISABLED);
    }

    private Defaults defaults(SimulatedTest test, Subject subject) throws Throwable {
        try {
            return test.isProperty()
                    ? new PropertySweep(test, subject, settings, around).defaults(parameters)
                    : AnnotationDefaults.of(test);
        } catch (Throwable e) {
            runner().reject(subject, e);
            throw e;
        }
    }

    private Subject subject(SimulatedTest test, Case one) {
        return test.isProperty() || JupiterFeatures.areUsedBy(test, parameters)
                ? new LaunchedTest(test, one.number(), one.selector(), parameters)
                : new SimulationMethod(test.owner().type(), test.method());
    }

    private SimulatedTest checked(String reference) {
        var test = SimulatedTest.find(reference).orElseThrow(() -> new IllegalArgumentException(
                "the test [%s] was not found: expected it on the class path of the JVM that runs simulations"
                        .formatted(reference)));
        try {
            ClassRules.check(test);
            return test;
        } catch (IllegalArgumentException e) {
            runner().reject(subject(test, Case.whole(reference)), e);
            throw e;
        }
    }

    private SubjectRunner runner() {
        if (runner == null) {
            runner = new SubjectRunner(around, settings, !settings.plainTests().areSimulated(), Optional.empty());
        }
        return runner;
    }

    @Override
    public void close() {
        // Closing a runner lists the failures that detsim.prove has to check.
        if (runner != null || settings.mode() instanceof Mode.FixVerification) {
            runner().close();
        }
    }
}
