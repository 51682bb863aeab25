package dev.detsim.junit.suite;

import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.OwnLoggers;
import dev.detsim.junit.engine.DetsimEngine;
import dev.detsim.junit.entry.SuiteEntry;
import dev.detsim.junit.host.ReplayMain;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.session.TestSession;
import dev.detsim.runner.trial.Defaults;
import dev.detsim.runner.trial.Planner;
import dev.detsim.runner.verdict.TestResult;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.UniqueIdSelector;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * The tests of one request, some of which run in worlds: each of their top-level classes is replaced by one with the same id and tree.
 *
 * <p>Build tools discover each class by itself before they run any, so that nothing is printed, drawn or started before the first
 * class runs.
 */
public final class Suites implements SuiteEntry.Found {
    private static final Defaults DEFAULTS = Defaults.ofPlainTest(10, 1, RaceRules.NOTICE);
    private static final String OTHERS = "detsim: the tests of %s ran without simulation (%d in total): %s";
    private static final String NOT_JUPITER =
            "to simulate them, annotate them with org.junit.jupiter.api.Test";
    private static final String SUITE =
            "a @Suite class starts its own test engines; to simulate its tests, run their classes directly";
    private final LauncherDiscoveryRequest request;
    private final Settings settings;
    private final Selection selection;
    private final Map<TestDescriptor, ClassRun> classes = new LinkedHashMap<>();
    private final Map<String, TestDescriptor> engines = new HashMap<>();
    /** The classes of TestNG that stay with their own engine, with the reasons. */
    private final Map<String, String> coupled = new HashMap<>();
    private boolean hasSimulations;
    private @Nullable Means means;

    private record Means(SubjectRunner runner, Optional<Hunt> hunt) {
    }

    /** For what the platform was asked for: runs the classes that {@code detsim.all} names; in a hunt, all if it names none. */
    public Suites(LauncherDiscoveryRequest request) {
        this.request = request;
        this.settings = settings(request.getConfigurationParameters());
        var plainTests = settings.plainTests();
        this.selection = plainTests.selection().map(Selection::of)
                .orElse(plainTests.areSimulated() ? Selection.ALL : Selection.NOTHING);
        if (selection != Selection.NOTHING) {
            OwnLoggers.begin();
        }
    }

    /** Where a knob has a value that cannot be used, the engine fails, and no ordinary test runs in a world. */
    private static Settings settings(ConfigurationParameters parameters) {
        var around = ReplayMain.surroundings();
        var options = around.options(parameters::get, parameters.keySet());
        return options.errors(around::isSetOutside).isEmpty() ? Settings.of(options) : Settings.DEFAULT;
    }

    @Override
    public void by(TestDescriptor engine) {
        engines.put(engine.getUniqueId().getEngineId().orElse(""), engine);
        Framework.of(engine.getUniqueId()).filter(framework -> framework != Framework.TESTNG).ifPresent(framework -> {
            for (var found : List.copyOf(engine.getChildren())) {
                engine.removeChild(found);
                engine.addChild(selection.contains(found) ? inWorlds(framework, found) : found);
                found.setParent(engine);
            }
        });
    }

    @Override
    public void filtered() {
        var own = engines.get("detsim");
        var testNg = engines.get("testng");
        hasSimulations =
                own != null && own.getDescendants().stream().anyMatch(test -> test.isTest() || test.mayRegisterTests());
        if (own == null || testNg == null) {
            return;
        }
        var found = testNg.getChildren().stream().filter(type -> !type.getChildren().isEmpty()).toList();
        var types = found.stream().<Class<?>>map(ClassRun::type).toList();
        found.forEach(type -> Couplings.needOfOthers(ClassRun.type(type), types)
                .ifPresent(reason -> coupled.put(type.getUniqueId().toString(), reason)));
        // A class that stays behind may need any of the others.
        for (var type : coupled.isEmpty() ? found : List.<TestDescriptor>of()) {
            if (selection.contains(type)) {
                testNg.removeChild(type);
                own.addChild(inWorlds(Framework.TESTNG, type));
            }
        }
    }

    /** Records tests that run without simulation, for the closing table. */
    synchronized void addUnsimulated(String name, long tests, String reason) {
        means().runner.summary().addUnsimulated(name, tests, reason);
    }

    private TestDescriptor inWorlds(Framework framework, TestDescriptor found) {
        var run = new ClassRun(this, framework);
        var node = framework.inWorlds(found, run);
        classes.put(node, run);
        return node;
    }

    /** Runs the subjects of a class, and returns its result. Only seeds run in parallel, so classes wait for each other. */
    synchronized TestResult judge(Predicate<String> isSelected, Consumer<TestSession> subjects) {
        var session = means().runner.open(isSelected, () -> false);
        subjects.accept(session);
        var result = session.finish();
        means().hunt.ifPresent(hunt -> hunt.add(result));
        return result;
    }

    /** Runs a class, or some of its tests: one of so many subjects that are left. */
    void run(TestSession session, SuiteClass suite, long subjects) {
        means().hunt.ifPresentOrElse(hunt -> hunt.run(session, suite, subjects),
                () -> session.run(suite, DEFAULTS, subjects, _ -> false));
    }

    /** The same for those tests of a class that no world has come to. */
    void runRest(TestSession session, SuiteClass suite, long subjects) {
        means().hunt.ifPresentOrElse(hunt -> hunt.run(session, suite, subjects),
                () -> session.runRest(suite, DEFAULTS, subjects));
    }

    /** Returns the name of the test in {@code detsim.plan}. */
    Optional<String> plannedTest() {
        return Planner.plannedTest(settings);
    }

    private Means means() {
        if (means == null) {
            var runner = new SubjectRunner(ReplayMain.surroundings(settings()), settings, !hasSimulations);
            means = new Means(runner, settings.mode() instanceof Mode.FlakySearch(Duration budget)
                    ? Optional
                            .of(new Hunt(
                                    Collections.min(List.of(budget, settings.execution().budget()
                                            .map(whole -> whole.dividedBy(hasSimulations ? 2 : 1)).orElse(budget))),
                                    runner, this::selections))
                    : Optional.empty());
        }
        return means;
    }

    private List<SuiteClass> selections() {
        return classes.entrySet().stream().filter(one -> one.getKey().getParent().isPresent())
                .map(one -> one.getValue().selection(one.getKey())).toList();
    }

    Settings.PlainTests options() {
        return settings.plainTests();
    }

    /** How many classes have yet to run. Those that filters have removed have no parent any more. */
    long left() {
        return classes.entrySet().stream()
                .filter(one -> one.getKey().getParent().isPresent() && !one.getValue().hasRun()).count();
    }

    /** The ids of those dynamic tests of a method that the request names; empty if it names the method. */
    List<String> dynamic(String method) {
        return request.getSelectorsByType(UniqueIdSelector.class).stream()
                .map(selector -> selector.getUniqueId().toString()).filter(id -> id.startsWith(method + "/")).toList();
    }

    /** The configuration parameters. */
    Map<String, String> settings() {
        return DetsimEngine.parameters(request.getConfigurationParameters());
    }

    @Override
    public void end(TestPlan all) {
        if (selection.equals(Selection.NOTHING)) {
            return;
        }
        try (var runner = means().runner) {
            means().hunt.ifPresent(Hunt::print);
            others(all).forEach(runner::print);
            missing(all).forEach(runner::print);
            all.getRoots().forEach(engine -> addOthers(all, engine));
        }
    }

    /** Records the classes of an engine that no simulation has been tried for. */
    private void addOthers(TestPlan plan, TestIdentifier engine) {
        var tried = classes.keySet().stream().map(TestDescriptor::getUniqueId).collect(Collectors.toSet());
        for (var type : plan.getChildren(engine)) {
            if (!engine.getUniqueId().equals("[engine:detsim]") && !tried.contains(type.getUniqueIdObject())) {
                addUnsimulated(type.getLegacyReportingName(),
                        Math.max(1, plan.getDescendants(type).stream().filter(TestIdentifier::isTest).count()),
                        whyUnsimulated(engine, type));
            }
        }
    }

    private String whyUnsimulated(TestIdentifier engine, TestIdentifier type) {
        if (Framework.of(engine.getUniqueIdObject()).isEmpty()) {
            return "the engine " + engine.getDisplayName() + " is not supported";
        }
        return coupled.getOrDefault(type.getUniqueId(),
                engine.getUniqueId().equals("[engine:testng]") && !coupled.isEmpty()
                        ? "other classes of its TestNG suite may need it" : "detsim.all does not select it");
    }

    /** What {@code detsim.all} names and nothing is. */
    private Stream<String> missing(TestPlan plan) {
        var here = plan.getRoots().stream().filter(root -> Framework.of(root.getUniqueIdObject()).isPresent())
                .flatMap(root -> plan.getChildren(root).stream()).toList();
        var tags = here.stream().flatMap(type -> type.getTags().stream()).map(TestTag::getName)
                .collect(Collectors.toSet());
        var names = Stream.concat(MissingNames.of(selection, Thread.currentThread().getContextClassLoader()),
                MissingNames.slips(selection, tags)).toList();
        return names.isEmpty() && classes.isEmpty() && !here.isEmpty()
                ? options().selection().stream().flatMap(MissingNames::idle) : names.stream();
    }

    /** A sentence on each other engine that has found tests. */
    private static Stream<String> others(TestPlan plan) {
        return plan.getRoots().stream().filter(root -> !isSimulated(root.getUniqueIdObject()))
                .filter(root -> !plan.getChildren(root).isEmpty())
                .map(root -> OTHERS.formatted(root.getDisplayName(),
                        plan.getDescendants(root).stream().filter(TestIdentifier::isTest).count(),
                        root.getUniqueId().equals("[engine:junit-platform-suite]") ? SUITE : NOT_JUPITER));
    }

    private static boolean isSimulated(UniqueId engine) {
        return Framework.of(engine).isPresent() || engine.getEngineId().filter("detsim"::equals).isPresent();
    }
}
