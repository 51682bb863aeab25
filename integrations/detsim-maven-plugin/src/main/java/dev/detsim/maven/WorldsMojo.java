package dev.detsim.maven;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.common.plugin.ProjectJvm;
import dev.detsim.runner.common.plugin.ServerModules;
import dev.detsim.runner.common.plugin.WorkLength;
import dev.detsim.runner.jvm.launch.PluginDaemon;
import dev.detsim.runner.jvm.launch.ProofLedger;
import dev.detsim.runner.jvm.launch.Work;
import dev.detsim.runner.output.table.ClosingTable;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.PluginParameterExpressionEvaluator;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.ToolchainManager;
import org.codehaus.plexus.component.configurator.expression.ExpressionEvaluationException;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.resolution.DependencyResolutionException;

/**
 * Runs tests in worlds as the project runs them without: by the same executions of the same plugin, with detsim's agent and modules.
 *
 * <p>What other plugins have set since the build began they have set on the copy of the project on which Maven has run the phases
 * before this goal. So it is the copy that is tested.
 */
abstract class WorldsMojo extends AbstractMojo {

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    private MavenProject project;

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private MavenSession session;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
    private MojoExecution execution;

    @Parameter(defaultValue = "${plugin}", readonly = true, required = true)
    private PluginDescriptor plugin;

    @Parameter(defaultValue = "${plugin.artifacts}", readonly = true, required = true)
    private List<Artifact> artifacts;

    /** The tests to simulate: {@code true} for all, or a comma-separated list of classes, packages and {@code tag:NAME} entries. */
    @Parameter(property = "detsim.all", defaultValue = "true")
    private String all;

    /** Whether the goal passes although an execution cannot be simulated, or no test of the whole build was. */
    @Parameter(property = "detsim.allowUnsimulated")
    private boolean allowUnsimulated;

    private final Expressions expressions = this::text;
    private final List<Runner> runners;
    private final BuildPluginManager plugins;
    private final RepositorySystem repositories;
    private final ToolchainManager toolchains;

    WorldsMojo(List<Runner> runners, BuildPluginManager plugins, RepositorySystem repositories,
            ToolchainManager toolchains) {
        this.runners = runners;
        this.plugins = plugins;
        this.repositories = repositories;
        this.toolchains = toolchains;
    }

    /** Returns whether JUnit only finds the tests, and reports them as skipped. */
    boolean isDryRun() {
        return false;
    }

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        var summary = summary();
        var checks = new BuildChecks(session);
        checks.requireKnownOptions();
        int failedBefore = summary.failedTests();
        var owner = execution.getSource() == MojoExecution.Source.CLI ? session.getTopLevelProject() : project;
        var table = Path.of(owner.getBuild().getDirectory(), "detsim", ClosingTable.FILE);
        summary.printIfStopped(getLog(), table);
        for (var runner : runners) {
            try {
                test(runner, summary);
            } catch (MojoFailureException | MojoExecutionException e) {
                getLog().error(e.getMessage());
                summary.addFailure(project.getArtifactId(), e);
            }
        }
        new Pointers(project, givenProperties()).of(runners, summary.failedTests() > failedBefore)
                .forEach(pointer -> summary.addWarning(project.getArtifactId(), pointer));
        if (summary.endModule()) {
            context().remove(execution.getGoal());
            checks.requireNamedTests(project);
            summary.close(getLog(), Optional.of(table), !allowsUnsimulated() && !isDryRun() && !areTestsSkipped());
            if (!isDryRun() && execution.getSource() == MojoExecution.Source.CLI) {
                checks.requireProof(summary.proof());
            }
        }
    }

    /** A goal on the command line runs in every module. One that a POM binds to a phase may not, so each module gets its own table. */
    private BuildSummary summary() {
        return execution.getSource() != MojoExecution.Source.CLI ? new BuildSummary(1)
                : new BuildSummary(new SharedState(context()).part(execution.getGoal()), session.getProjects().size());
    }

    private Map<String, Object> context() {
        return session.getPluginContext(plugin, session.getTopLevelProject());
    }

    private boolean areTestsSkipped() {
        var modules = execution.getSource() == MojoExecution.Source.CLI ? session.getProjects() : List.of(project);
        return SkipRules.skipEverything(
                modules.stream().flatMap(module -> runners.stream().map(runner -> skipRules(runner, module))).toList());
    }

    private SkipRules skipRules(Runner runner, MavenProject module) {
        return new SkipRules(runner, module.getExecutionProject(), givenProperties());
    }

    private Properties givenProperties() {
        var given = new Properties();
        given.putAll(session.getSystemProperties());
        given.putAll(session.getUserProperties());
        return given;
    }

    private void test(Runner runner, BuildSummary summary) throws MojoExecutionException, MojoFailureException {
        var tested = project.getExecutionProject();
        session.setCurrentProject(tested);
        try {
            runner.leftOut(tested).forEach(warning -> summary.addWarning(project.getArtifactId(), warning));
            var runs = skipRules(runner, project).activeExecutions();
            if (runs.size() < runner.executions(tested).size()) {
                getLog().info("Tests are skipped.");
            }
            if (runs.isEmpty()) {
                return;
            }
            jdk().select(others());
            var path = classPath();
            tested.setArtifacts(path.artifacts());
            var simulated = adapted(runner, runs, summary);
            for (var run : simulated) {
                runAndCollect(runner, run, path, summary);
            }
            for (var run : runner.verdict().isPresent() ? simulated : List.<TestExecution>of()) {
                others().run(runner.of(tested), runner.verdict().orElseThrow(), run);
            }
        } finally {
            session.setCurrentProject(project);
        }
    }

    /** Returns the executions as they run in a simulation, and tells the summary what they leave out. */
    private List<TestExecution> adapted(Runner runner, List<TestExecution> runs, BuildSummary summary)
            throws MojoExecutionException {
        String module = project.getArtifactId();
        var selection =
                new SelectionTranslator(runner, project, expressions, warning -> summary.addWarning(module, warning));
        var adapted = new ArrayList<TestExecution>();
        for (var run : runs) {
            try {
                var ignored = IgnoredSettings.of(runner, selection.translate(run).configuration(),
                        Path.of(project.getBuild().getTestOutputDirectory()), expressions);
                if (!ignored.names().isEmpty()) {
                    summary.addWarning(module,
                            runner.describe(run) + " is simulated without these settings: " + ignored.names());
                }
                adapted.add(new TestExecution(run.id(), ignored.configuration()));
            } catch (Untranslatable e) {
                summary.addOmission(module, runner.describe(run) + " is not simulated: " + e.getMessage());
            }
        }
        return adapted;
    }

    private SimulationJdk jdk() {
        return new SimulationJdk(session, toolchains, context(), getLog());
    }

    private TestClassPath classPath() throws MojoExecutionException {
        var libraries = new Libraries(session, repositories);
        return TestClassPath.of(project.getArtifacts(),
                Stream.concat(artifacts.stream(), serverModules(libraries).stream()).toList(), libraries);
    }

    private List<Artifact> serverModules(Libraries libraries) {
        var modules = new ArrayList<Artifact>();
        var present =
                project.getArtifacts().stream().map(each -> each.getGroupId() + ":" + each.getArtifactId()).toList();
        var versions = ResourceBundle.getBundle("dev.detsim.maven.versions");
        for (var missing : ServerModules.missing(present, versions, System.getProperty("os.name"),
                System.getProperty("os.arch"))) {
            try {
                modules.addAll(libraries.withDependencies(missing));
                getLog().info("Added for this run only, in place of Testcontainers' containers: " + missing);
            } catch (DependencyResolutionException e) {
                getLog().warn(
                        "Cannot resolve [" + missing + "], so tests with that container may run without simulation. "
                                + ServerModules.remedy(missing));
                getLog().debug(e);
            }
        }
        return modules;
    }

    private OtherPlugins others() {
        return new OtherPlugins(session, plugins);
    }

    private void runAndCollect(Runner runner, TestExecution run, TestClassPath path, BuildSummary summary)
            throws MojoExecutionException, MojoFailureException {
        var rows = Path.of(project.getBuild().getDirectory(), "detsim-rows");
        String ignoresFailures =
                expressions.value(run.configuration(), "testFailureIgnore", "maven.test.failure.ignore");
        try {
            var output = new ExecutionOutput(rows, runner.reports(project, run, expressions));
            Files.deleteIfExists(ledger());
            var running = new RunningExecution(summary, project.getArtifactId(), output, getLog(),
                    !new TimeOptions(project, givenProperties()).setsProgress());
            try (running) {
                run(runner, run, path, rows);
            } finally {
                summary.addProof(ProofLedger.take(ledger()));
                summary.addRows(project.getArtifactId(), output.rows(), Boolean.parseBoolean(ignoresFailures));
            }
            if (output.ranWithoutDetsim()) {
                summary.addOmission(project.getArtifactId(), runner.describe(run)
                        + " ran tests for which detsim has no result. Check whether its JVM has crashed");
            }
        } catch (IOException e) {
            throw new MojoExecutionException("Cannot collect the results in [" + rows + "]: " + e, e);
        }
    }

    private Path ledger() {
        return Path.of(project.getBuild().getDirectory(), "detsim-proof.txt");
    }

    private void run(Runner runner, TestExecution run, TestClassPath path, Path rows)
            throws MojoExecutionException, MojoFailureException {
        var tested = project.getExecutionProject();
        var given = run.configuration();
        var upgrade = JvmUpgrade.of(
                ArgLine.of(agent(), expressions.value(given, "argLine", "argLine"), tested.getProperties(),
                        session.getUserProperties()),
                given, jdk().own(given, expressions), path, new Libraries(session, repositories));
        var own = SurefireConfiguration.keeping(path.filesOfDetsim(artifacts), upgrade.configuration(), expressions);
        var environment = new HashMap<>(System.getenv());
        Optional.ofNullable(own.getChild("environmentVariables")).stream().flatMap(all -> Stream.of(all.getChildren()))
                .forEach(variable -> environment.put(variable.getName(), String.valueOf(variable.getValue())));
        var options = new HashMap<>(environment);
        session.getUserProperties().forEach((name, value) -> options.put(name.toString(), value.toString()));
        var work = Work.lengthOf(tested.getBasedir() + " " + runner.goal() + " " + run.id(), options);
        var argLine = ArgLine.tuned(upgrade.argLine(), session.getUserProperties(), environment,
                work.flatMap(WorkLength::isCheaperWithC1));
        var properties = new TestProperties(session, execution, plugin, runners).of(goalProperties(rows),
                !text(Dom.value(own, "promoteUserPropertiesToSystemProperties").orElse("")).equals("false"));
        properties.put(ProjectJvm.PROPERTY, announce(upgrade.own(), runner.prefix() + run.id()).toString());
        if (!expressions.value(given, "argLine", "argLine").contains("detsim-agent")) {
            properties.put(PluginDaemon.ADDED,
                    PluginDaemon.AGENT + " "
                            + argLine.substring(0, argLine.length() - upgrade.argLine().strip().length()));
            var relayed = ArgLine.withoutAgent(agent(), argLine);
            if (new RelayCheck(runner, project, given, expressions).suffices(relayed, session.getUserProperties(),
                    environment)) {
                argLine = relayed;
            }
        }
        work.ifPresent(length -> properties.put(WorkLength.PROPERTY, length.file()));
        var configuration = runner.only(session.getUserProperties().getProperty("test"),
                onSimulationJdk(SurefireConfiguration.of(own, argLine, properties, expressions)));
        var time = new TimeOptions(project, givenProperties());
        if (!isDryRun() && (time.areInSources(given) || time.areOnClassPath())) {
            runInSharedTime(runner, run.id(), configuration, time.areInSources(given));
        } else {
            others().run(runner.of(tested), runner.goal(), new TestExecution(run.id(), configuration));
        }
    }

    /** Surefire also reads {@code jvm} from a property. */
    private Xpp3Dom onSimulationJdk(Xpp3Dom configuration) throws MojoExecutionException {
        return text("${jvm}").isEmpty() ? configuration
                : Xpp3Dom.mergeXpp3Dom(Dom.of("configuration", Dom.leaf("jvm", jdk().java())), configuration);
    }

    /** Prints the upgrades, and returns the file from which the test JVM learns how to undo them. */
    private Path announce(ProjectJvm own, String id) throws MojoExecutionException {
        var upgrades = own.upgrades(SimulationJdk.FEATURE);
        if (!upgrades.isEmpty()) {
            getLog().info(ProjectJvm.notice(upgrades));
        }
        var file = Path.of(project.getBuild().getDirectory(), "detsim-upgrades",
                URLEncoder.encode(id, StandardCharsets.UTF_8) + ".properties");
        try {
            own.save(file);
            return file;
        } catch (IOException e) {
            throw new MojoExecutionException("[" + file + "]: expected a writable file: " + e, e);
        }
    }

    /** If the option is not in this module's sources, no other module's can be predicted, and all modules with tests share the time. */
    private void runInSharedTime(Runner runner, String id, Xpp3Dom configuration, boolean isInSources)
            throws MojoExecutionException, MojoFailureException {
        var tested = project.getExecutionProject();
        var hunt = new HuntTime(new SharedState(context()).part("time of " + execution.getGoal()),
                () -> runsWithTests(isInSources));
        boolean isIsolated = expressions.value(configuration, "reuseForks", "reuseForks").equals("false");
        try {
            var properties = new TreeMap<>(hunt.begin(runName(tested, runner, id)));
            properties.put("dev.detsim.isolated", Boolean.toString(isIsolated));
            others().run(runner.of(tested), runner.goal(),
                    new TestExecution(id, SurefireConfiguration.hunting(configuration, properties)));
        } finally {
            hunt.end(runName(tested, runner, id));
        }
    }

    private List<String> runsWithTests(boolean needsOption) {
        return session.getProjects().stream()
                .flatMap(module -> runners.stream().flatMap(runner -> new TestSources(runner, module, givenProperties())
                        .executionsWithTests()
                        .filter(run -> !needsOption
                                || new TimeOptions(module, givenProperties()).areInSources(run.configuration()))
                        .map(run -> runName(module, runner, run.id()))))
                .toList();
    }

    private static String runName(MavenProject module, Runner runner, String id) {
        return module.getId() + "@" + runner.prefix() + id;
    }

    /** What Maven makes of an expression here and now; nothing if that is unknown. */
    private String text(String expression) throws MojoExecutionException {
        try {
            var value = new PluginParameterExpressionEvaluator(session, execution).evaluate(expression);
            return value == null ? "" : value.toString();
        } catch (ExpressionEvaluationException e) {
            throw new MojoExecutionException("[" + expression + "] cannot be evaluated: " + e.getMessage(), e);
        }
    }

    private Map<String, String> goalProperties(Path rows) {
        var properties = new TreeMap<>(Map.of("detsim.all", all, SummaryRow.DIRECTORY, rows.toString()));
        // Only a goal on the command line sees all modules and executions. Otherwise each test JVM checks its own part.
        if (execution.getSource() == MojoExecution.Source.CLI) {
            properties.put(ProofLedger.PROPERTY, ledger().toString());
        }
        if (isDryRun()) {
            properties.put("junit.platform.execution.dryRun.enabled", "true");
        }
        return properties;
    }

    private boolean allowsUnsimulated() {
        return allowUnsimulated
                || new OptionValues(List.of(OptionValues.texts(session.getUserProperties()), System.getenv()))
                        .isOn("detsim.allowUnsimulated");
    }

    private String agent() {
        return artifacts.stream().filter(artifact -> artifact.getArtifactId().equals("detsim-agent")).findFirst()
                .orElseThrow().getFile().getAbsolutePath();
    }
}
