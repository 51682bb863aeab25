package dev.detsim.junit.suite;

import static java.util.Objects.requireNonNull;

import dev.detsim.agent.AgentException;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.OwnLoggers;
import dev.detsim.junit.engine.DetsimEngine;
import dev.detsim.junit.entry.SuiteEntry;
import dev.detsim.junit.host.ReplayMain;
import dev.detsim.runner.finding.Refusal;
import dev.detsim.runner.finding.TestOutcome;
import dev.detsim.runner.jvm.launch.BareAgent;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.output.table.RowsFile;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.search.TestRuns;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.session.TestSession;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.discovery.UniqueIdSelector;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/**
 * The plain tests of one request, and the runner that all of their engines share.
 *
 * <p>Build tools discover each class by itself before they run any, so the runner starts only with the first engine.
 */
public final class Suites implements SuiteEntry.Found {
    static final Defaults DEFAULTS = Defaults.ofPlainTest(10, 1, RaceRules.NOTICE);

    /** Those of a flaky-test search. A class whose tests have all failed so often needs no further seed. */
    static final Defaults UNLIMITED = Defaults.ofPlainTest(Integer.MAX_VALUE, 1000, RaceRules.OFF);

    private final LauncherDiscoveryRequest request;
    private final Settings settings;
    private final Selection selection;
    private final Optional<LauncherEngines> launcher;
    /** The engines by the roots of their trees. */
    private final Map<TestDescriptor, TestEngine> engines = new LinkedHashMap<>();
    private final Map<TestDescriptor, EngineRun> runs = new LinkedHashMap<>();
    /** The tags of the top-level classes, which are noted before plain runs change the trees. */
    private final Set<String> tags = new HashSet<>();
    private final List<TestDescriptor> simulations = new ArrayList<>();
    private boolean hasTests;
    private @Nullable Agenda agenda;
    private Optional<OrderDependences> orders = Optional.empty();
    private volatile BooleanSupplier cancellation = () -> false;
    private @Nullable SubjectRunner runner;
    /** The daemon that simulates in place of this JVM, which then has no {@link #runner}. */
    private Optional<RemoteSuites> remote = Optional.empty();

    /** Takes over the engines that are about to discover the request. A flaky-test search selects all classes, unless {@code detsim.all} names some. */
    public Suites(LauncherDiscoveryRequest request) {
        this(request, true);
    }

    /** Returns the counterpart of a test JVM's instance. It has no launcher, and gets copies of the trees. */
    static Suites inDaemon(LauncherDiscoveryRequest request) {
        return new Suites(request, false);
    }

    private Suites(LauncherDiscoveryRequest request, boolean hasLauncher) {
        this.request = request;
        this.settings = settings(request.getConfigurationParameters());
        var plainTests = settings.plainTests();
        this.selection = plainTests.selection().map(Selection::of)
                .orElse(plainTests.areSimulated() ? Selection.ALL : Selection.NOTHING);
        if (selection.equals(Selection.NOTHING) || !hasLauncher) {
            launcher = Optional.empty();
        } else {
            OwnLoggers.begin();
            launcher = Optional.of(new LauncherEngines(
                    engine -> engine instanceof DetsimEngine ? engine : new SimulatedEngine(engine, this)));
            BareAgent.startDiscovery(settings(), settings.output().progress());
        }
    }

    /** If an option has an invalid value, detsim's engine fails, and no plain test is simulated. */
    private static Settings settings(ConfigurationParameters parameters) {
        var around = ReplayMain.surroundings();
        var options = around.options(parameters::get, parameters.keySet());
        return options.errors(around::isSetOutside).isEmpty() ? Settings.of(options) : Settings.DEFAULT;
    }

    void add(TestEngine engine, TestDescriptor root) {
        engines.put(root, engine);
    }

    @Override
    public void by(TestDescriptor root) {
        if (TestTree.isSimulation(root.getUniqueId())) {
            simulations.add(root);
        } else if (launcher.isPresent() && !root.getChildren().isEmpty() && !engines.containsKey(root)) {
            throw new AgentException(LauncherEngines.UNREACHABLE);
        }
    }

    @Override
    public void filtered() {
        launcher.ifPresent(LauncherEngines::close);
        BareAgent.endDiscovery();
    }

    /** Returns the run of an engine. The first call plans those of all engines, because they share the time budget. */
    synchronized EngineRun runOf(TestDescriptor root) {
        if (runs.isEmpty()) {
            BareAgent.startTests();
            engines.forEach((tree, engine) -> {
                hasTests |= !tree.getChildren().isEmpty();
                tree.getChildren().forEach(top -> top.getTags().forEach(tag -> tags.add(tag.getName())));
                runs.put(tree, new EngineRun(this, engine, tree));
            });
            if (launcher.isPresent() && units().findAny().isPresent()) {
                remote = RemoteSuites.open(engines, simulations, settings(), selectedIds().toList());
            }
        }
        return requireNonNull(runs.get(root));
    }

    Optional<RemoteSuites> remote() {
        return remote;
    }

    /** Returns whether a leaf of an engine's tree is to be simulated as a plain test. */
    boolean isSelected(TestDescriptor leaf) {
        return !TestTree.isSimulation(leaf.getUniqueId()) && selection.contains(TestTree.topLevelAbove(leaf).toList());
    }

    /** Records tests that run without simulation, for the closing table. */
    synchronized void addUnsimulated(String name, long tests, String reason) {
        runner().summary().addUnsimulated(name, tests, reason);
    }

    /** Does the same for tests that a run has refused. */
    synchronized void addRefused(String name, long tests, Refusal refusal) {
        if (refusal.kind() == Refusal.Kind.UPGRADE) {
            runner().summary().addBrokenByUpgrade(name, tests, refusal.reason());
        } else {
            addUnsimulated(name, tests, refusal.reason());
        }
    }

    synchronized void print(String line) {
        runner().print(line);
    }

    /** Records selected tests that run without simulation although no run has refused them, and says so at once. */
    synchronized void fallBack(String name, long tests, String reason) {
        if (remote.isPresent()) {
            remote.get().fallBack(name, tests, reason);
            return;
        }
        runner().print("detsim: %s runs without simulation: %s".formatted(name, reason));
        addUnsimulated(name, tests, reason);
    }

    /** Starts the session of a class. */
    synchronized TestSession open(Predicate<String> isSelected) {
        return runner().open(isSelected, this::isCanceled);
    }

    /** Makes all later checks stop as soon as the test run is canceled. */
    void cancelWhen(BooleanSupplier isCanceled) {
        cancellation = isCanceled;
    }

    boolean isCanceled() {
        return cancellation.getAsBoolean();
    }

    /** Returns the order of the work. The first call surveys the units of all engines. */
    synchronized Agenda agenda() {
        if (agenda == null) {
            orders = options().flakySearch().map(_ -> new OrderDependences(singleClasses(), runner()));
            orders.ifPresent(search -> runner().searchFirst(time -> search.search(time, this::isCanceled)));
            agenda = new Agenda(runner(), units().toList(), orders, !Boolean.getBoolean(TestRuns.ISOLATED),
                    this::isCanceled);
        }
        return agenda;
    }

    /** Runs a class or some of its tests, with a method of its session. */
    synchronized void run(TestSession session, SuiteClass suite, Consumer<Defaults> seeds) {
        orders.ifPresentOrElse(search -> search.run(session, suite, () -> seeds.accept(UNLIMITED)),
                () -> seeds.accept(DEFAULTS));
    }

    /** Returns whether a sweep has a result for each test. A shard may have no seed, and leaves its results to the merge step. */
    boolean expectsResults() {
        return !(settings.mode() instanceof Mode.Shard);
    }

    /** Returns whether classes may share a world. Shards leave that run to their merge step. */
    boolean allowsJointRun() {
        return expectsResults() && !Boolean.getBoolean(TestRuns.ISOLATED);
    }

    /** Runs several classes in one world with one seed, and returns the failure. */
    synchronized Optional<Throwable> runJointly(SuiteClass classes) {
        if (plannedTest().filter(name -> classes.overlapping(name).isEmpty()).isPresent() && !isJointReplay()) {
            return Optional.empty();
        }
        var session = settings.mode() instanceof Mode.PlanReplay(Path plan)
                ? runner().openReplay(plan, this::isCanceled)
                : runner().open(_ -> true, this::isCanceled);
        session.runOnce(classes, new Defaults(Seeds.range(0, 1), DEFAULTS.timeLimit(), DEFAULTS.delays(), 1,
                RaceRules.OFF, DEFAULTS.date()));
        var result = session.finish();
        result.refusals().forEach(refusal -> addUnsimulated(classes.qualified(), 0,
                "the run of all classes together was not checked: " + refusal.reason()));
        return Optional.of(result.whole().outcome()).filter(TestOutcome::isFailed).flatMap(TestOutcome::thrown);
    }

    /** Returns the name of the test in {@code detsim.plan}. */
    Optional<String> plannedTest() {
        return Planner.plannedTest(settings);
    }

    /** Returns whether the plan is that of a joint run. The classes then run their seeds first, which decide the tests of that run. */
    boolean isJointReplay() {
        return plannedTest().filter(SuiteNames::isJoint).isPresent();
    }

    private SubjectRunner runner() {
        if (runner == null) {
            boolean isAlone = simulations.stream().flatMap(root -> root.getDescendants().stream())
                    .noneMatch(test -> test.isTest() || test.mayRegisterTests());
            runner = new SubjectRunner(ReplayMain.surroundings(settings()),
                    isJointReplay() ? settings.withoutPlan() : settings, isAlone, options().flakySearch());
        }
        return runner;
    }

    private Stream<ClassRun> units() {
        return runs.values().stream().flatMap(run -> run.units().stream());
    }

    private List<SuiteClass> singleClasses() {
        return units().filter(unit -> unit.whyNotSelectable().isEmpty()).map(ClassRun::selection)
                .filter(suite -> suite.unit().isSingleClass()).toList();
    }

    LauncherDiscoveryRequest request() {
        return request;
    }

    Settings.PlainTests options() {
        return settings.plainTests();
    }

    /** Returns the number of units that have yet to run. */
    long left() {
        return units().filter(unit -> !unit.hasRun()).count();
    }

    /** Returns the IDs of those dynamic tests of a method that the request names; empty if it names the method. */
    List<String> dynamic(String method) {
        return selectedIds().filter(id -> id.startsWith(method + "/")).toList();
    }

    private Stream<String> selectedIds() {
        return request.getSelectorsByType(UniqueIdSelector.class).stream()
                .map(selector -> selector.getUniqueId().toString());
    }

    /** Returns the configuration parameters. */
    Map<String, String> settings() {
        return DetsimEngine.parameters(request.getConfigurationParameters());
    }

    @Override
    public void end() {
        if (remote.isPresent()) {
            remote.get().end();
        } else if (!selection.equals(Selection.NOTHING)) {
            try (var own = runner()) {
                missing().forEach(own::print);
            }
        } else {
            // No file would mean that detsim is missing.
            RowsFile.create(System.getProperties()).ifPresent(file -> file.finish(List.of()));
        }
    }

    /** Returns a warning for each name in {@code detsim.all} that matches nothing. */
    private Stream<String> missing() {
        var names = Stream.concat(MissingNames.of(selection, Thread.currentThread().getContextClassLoader()),
                MissingNames.slips(selection, tags)).toList();
        return names.isEmpty() && hasTests && units().findAny().isEmpty()
                ? options().selection().stream().flatMap(MissingNames::idle) : names.stream();
    }
}
