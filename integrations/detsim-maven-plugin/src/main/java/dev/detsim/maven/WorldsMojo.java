package dev.detsim.maven;

import dev.detsim.agent.JdkVersion;
import dev.detsim.runner.command.UserProperties;
import dev.detsim.runner.launch.WorkLength;
import dev.detsim.runner.summary.SummaryRow;
import dev.detsim.runner.upgrade.ProjectJvm;
import dev.detsim.runner.upgrade.ServerModules;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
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
    private static final int SIMULATION_JDK = Integer.parseInt(JdkVersion.RANGE.replaceFirst("\\[(\\d+),.*", "$1"));
    private static final String RERUNS = "rerunFailingTestsCount";
    /** Lets modules pass that do not have a test that was asked for. */
    private static final String IN_ALL_MODULES = "failIfNoSpecifiedTests=false";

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

    /** Whether the goal passes although no test of the whole build was simulated. */
    @Parameter(property = "detsim.allowUnsimulated", defaultValue = "${env.DETSIM_ALLOW_UNSIMULATED}")
    private boolean allowUnsimulated;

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
        for (var runner : runners) {
            try {
                test(runner, summary);
            } catch (MojoFailureException | MojoExecutionException e) {
                getLog().error(e.getMessage());
                summary.addFailure(project.getArtifactId(), e);
            }
        }
        if (summary.endModule()) {
            context().remove(execution.getGoal());
            requireNamedTests();
            try {
                summary.close(getLog(), !allowUnsimulated && !isDryRun() && !areTestsSkipped());
            } catch (IOException e) {
                throw new MojoExecutionException("Cannot read the results in [" + summary.directory(false) + "]: " + e,
                        e);
            }
        }
    }

    /** A goal on the command line runs in every module. One that a POM binds to a phase may not, so each module gets its own table. */
    private BuildSummary summary() {
        boolean isForAll = execution.getSource() == MojoExecution.Source.CLI;
        var owner = isForAll ? session.getProjects().get(0) : project;
        var directory = Path.of(owner.getBuild().getDirectory(), "detsim-summary");
        return !isForAll ? new BuildSummary(directory, 1)
                : (BuildSummary) context().computeIfAbsent(execution.getGoal(),
                        goal -> new BuildSummary(directory, session.getProjects().size()));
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
            if (!runners.contains(Runner.LATE_SUREFIRE)) {
                skipRules(Runner.LATE_SUREFIRE, project).activeExecutions().forEach(run -> getLog().info(
                        runner.describe(run) + " is bound to a later phase. The goal [integration-test] simulates it"));
            }
            var runs = skipRules(runner, project).activeExecutions();
            if (runs.size() < runner.executions(tested).size()) {
                getLog().info("Tests are skipped.");
            }
            if (runs.isEmpty()) {
                return;
            }
            selectJdk();
            var path = classPath();
            tested.setArtifacts(path.artifacts());
            var selection = new SelectionTranslator(runner, project, this::text,
                    warning -> summary.addWarning(project.getArtifactId(), warning));
            var simulated = new ArrayList<TestExecution>();
            for (var run : runs) {
                selection.translate(run).ifPresent(simulated::add);
            }
            for (var run : simulated) {
                run(runner, run, path, summary);
            }
            for (var run : runner.verdict().isPresent() ? simulated : List.<TestExecution>of()) {
                others().run(runner.of(tested), runner.verdict().orElseThrow(), run);
            }
        } finally {
            session.setCurrentProject(project);
        }
    }

    /** After the last module. Those of a parallel build may not be compiled yet. */
    private void requireNamedTests() throws MojoExecutionException, MojoFailureException {
        var names = session.getUserProperties().getProperty("test", "");
        var modules = session.getProjects();
        if (!names.isBlank() && !session.isParallel() && project.equals(modules.get(modules.size() - 1))) {
            try {
                new NamedTests(names).requireIn(modules.stream()
                        .map(module -> Path.of(module.getBuild().getTestOutputDirectory())).toList());
            } catch (IOException e) {
                throw new MojoExecutionException("Cannot read the compiled test classes: " + e, e);
            }
        }
    }

    /** Selects the JDK of the simulation. The project's own toolchain is noted first, because the selection replaces it. */
    private void selectJdk() throws MojoExecutionException, MojoFailureException {
        var own = ProjectJdk.selected(session, toolchains);
        context().putIfAbsent(toolchainKey(), own.orElse(""));
        // Where Maven's own JDK matches, the goal would otherwise leave the project's toolchain selected.
        var configuration = Dom.of("configuration",
                Map.of("version", JdkVersion.RANGE, "useJdk", own.isPresent() ? "Never" : "IfMatch"));
        others().run(OtherPlugins.plugin("maven-toolchains-plugin", "3.3.0"), "select-jdk-toolchain",
                new TestExecution("detsim", configuration));
    }

    private String toolchainKey() {
        return "toolchain of " + project.getId();
    }

    /** Finds the JDK as Surefire does. */
    private ProjectJdk ownJdk(Xpp3Dom configuration) throws MojoExecutionException {
        var java = Optional.of(text(Dom.value(configuration, "jvm").orElse("${jvm}"))).filter(jvm -> !jvm.isEmpty())
                .or(() -> ProjectJdk.required(configuration, session, toolchains))
                .orElse((String) context().getOrDefault(toolchainKey(), ""));
        return java.isEmpty() ? ProjectJdk.ofMaven() : ProjectJdk.of(java).orElseGet(() -> {
            getLog().warn("Cannot start the project's JVM [" + java + "], so failures are compared with Maven's JDK");
            return ProjectJdk.ofMaven();
        });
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

    private void run(Runner runner, TestExecution run, TestClassPath path, BuildSummary summary)
            throws MojoExecutionException, MojoFailureException {
        var tested = project.getExecutionProject();
        var given = run.configuration();
        var upgrade = JvmUpgrade.of(
                ArgLine.of(agent(), text(Dom.value(given, "argLine").orElse("${argLine}")), tested.getProperties(),
                        session.getUserProperties()),
                given, ownJdk(given), path, new Libraries(session, repositories));
        var own = upgrade.configuration();
        var environment = new HashMap<>(System.getenv());
        Optional.ofNullable(own.getChild("environmentVariables")).stream().flatMap(all -> Stream.of(all.getChildren()))
                .forEach(variable -> environment.put(variable.getName(), String.valueOf(variable.getValue())));
        var options = new HashMap<>(environment);
        session.getUserProperties().forEach((name, value) -> options.put(name.toString(), value.toString()));
        var work = WorkLength.of(tested.getBasedir() + " " + runner.goal() + " " + run.id(), options);
        var argLine = ArgLine.tuned(upgrade.argLine(), session.getUserProperties(), environment,
                work.flatMap(WorkLength::isCheaperWithC1));
        if (!text(Dom.value(own, RERUNS).orElse("${" + runner.prefix() + RERUNS + "}")).matches("0?")) {
            getLog().info(
                    "Ignoring " + RERUNS + ": a failing seed is reproducible, so failed tests are not retried");
        }
        var properties = properties(summary.directory(ignoresFailures(own)));
        properties.put(ProjectJvm.PROPERTY, announce(upgrade.own(), runner.prefix() + run.id()).toString());
        work.ifPresent(length -> properties.put(WorkLength.PROPERTY, length.file()));
        var configuration = runner.only(session.getUserProperties().getProperty("test"),
                forked(SurefireConfiguration.of(own, argLine, properties)));
        if (!isDryRun() && (isSet("hunt") || isSet("budget"))) {
            runInSharedTime(runner, run.id(), configuration);
        } else {
            others().run(runner.of(tested), runner.goal(), new TestExecution(run.id(), configuration));
        }
    }

    /** Surefire also reads {@code forkCount} and {@code jvm} from properties. */
    private Xpp3Dom forked(Xpp3Dom configuration) throws MojoExecutionException {
        var values = new TreeMap<String, String>();
        if (text(Dom.value(configuration, "forkCount").orElse("${forkCount}")).strip().matches("[0.]+C?")) {
            values.put("forkCount", "1");
        }
        if (!text("${jvm}").isEmpty()) {
            values.put("jvm", ProjectJdk.selected(session, toolchains).orElse(ProjectJdk.ofMaven().java()));
        }
        return Xpp3Dom.mergeXpp3Dom(Dom.of("configuration", values), configuration);
    }

    /** Prints the upgrades, and returns the file from which the test JVM learns how to undo them. */
    private Path announce(ProjectJvm own, String id) throws MojoExecutionException {
        var upgrades = own.upgrades(SIMULATION_JDK);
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

    private boolean ignoresFailures(Xpp3Dom configuration) throws MojoExecutionException {
        return Boolean.parseBoolean(
                text(Dom.value(configuration, "testFailureIgnore").orElse("${maven.test.failure.ignore}")));
    }

    private boolean isSet(String option) {
        return session.getUserProperties().containsKey("detsim." + option)
                || System.getenv("DETSIM_" + option.toUpperCase(Locale.ROOT)) != null;
    }

    private void runInSharedTime(Runner runner, String id, Xpp3Dom configuration)
            throws MojoExecutionException, MojoFailureException {
        var tested = project.getExecutionProject();
        var hunt = (HuntTime) context().computeIfAbsent("time of " + execution.getGoal(),
                key -> new HuntTime(runsWithTests()));
        boolean isIsolated = text(Dom.value(configuration, "reuseForks").orElse("${reuseForks}")).equals("false");
        try {
            var properties = new TreeMap<>(hunt.begin(runName(tested, runner, id)));
            properties.put("dev.detsim.isolated", Boolean.toString(isIsolated));
            others().run(runner.of(tested), runner.goal(),
                    new TestExecution(id, SurefireConfiguration.hunting(configuration, properties)));
        } finally {
            hunt.end(runName(tested, runner, id));
        }
    }

    private List<String> runsWithTests() {
        return session.getProjects().stream()
                .flatMap(module -> runners.stream().flatMap(runner -> new TestSources(runner, module, givenProperties())
                        .executionsWithTests().map(run -> runName(module, runner, run.id()))))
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

    /** Surefire hands on what the user has given, and warns of what is given twice. */
    private Map<String, String> properties(Path rows) {
        var properties = new TreeMap<String, String>();
        properties.put("detsim.all", all);
        properties.put(SummaryRow.DIRECTORY, rows.toString());
        properties.put("detsim.command", command());
        if (isDryRun()) {
            properties.put("junit.platform.execution.dryRun.enabled", "true");
        }
        var given = session.getRepositorySession().getUserProperties(); // as they were when Maven began
        properties.put(UserProperties.PROPERTY, UserProperties.of("-D", given).encoded());
        properties.keySet().removeAll(session.getUserProperties().keySet());
        return properties;
    }

    private String command() {
        var goal = "%s:%s:%s".formatted(plugin.getGroupId(), plugin.getArtifactId(), execution.getGoal());
        var modules = session.getProjects();
        var settings = runners.stream().filter(runner -> modules.size() > 1
                && modules.stream().anyMatch(module -> !runner.executions(module).isEmpty()))
                .map(runner -> runner.prefix() + IN_ALL_MODULES).distinct().toList();
        return Invocation.again(session.getRequest(), Path.of("").toAbsolutePath(), goal, settings);
    }

    private String agent() {
        return artifacts.stream().filter(artifact -> artifact.getArtifactId().equals("detsim-agent")).findFirst()
                .orElseThrow().getFile().getAbsolutePath();
    }
}
