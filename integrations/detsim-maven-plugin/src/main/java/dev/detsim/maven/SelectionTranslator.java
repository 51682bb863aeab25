package dev.detsim.maven;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Translates categories and TestNG's suite files, because a simulation runs on the JUnit Platform, with Surefire or Failsafe 3.6 or later.
 *
 * @param warnings receives a sentence for each execution or setting that is left out
 */
record SelectionTranslator(Runner runner, MavenProject project, Expressions expressions, Consumer<String> warnings) {
    static final String SUITE_FILES = "suiteXmlFiles";
    private static final String PROPERTIES = "systemPropertyVariables";
    /** The parameters for groups, and the options of TestNG's engine that they override. */
    private static final Map<String, String> GROUPS =
            Map.of("groups", SuiteFiles.GROUPS, "excludedGroups", SuiteFiles.EXCLUDED_GROUPS);

    /** Maven's evaluator. */
    interface Expressions {
        /** Returns the value of an expression, or an empty string if it has none. */
        String text(String expression) throws MojoExecutionException;
    }

    /** Returns an execution that selects the same tests in the later version, or empty if there is none. */
    Optional<TestExecution> translate(TestExecution run) throws MojoExecutionException {
        try {
            return Optional.of(new TestExecution(run.id(), withSuites(run, withGroups(run.configuration()))));
        } catch (Untranslatable e) {
            warnings.accept(runner.describe(run) + " is not simulated: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** With the JUnit Platform on the class path, as in a simulation, Surefire reads groups as tag expressions. */
    private Xpp3Dom withGroups(Xpp3Dom configuration) throws MojoExecutionException, Untranslatable {
        var translated = configuration;
        for (String parameter : uses("org.junit.platform") ? List.<String>of() : GROUPS.keySet()) {
            String groups = value(configuration, parameter, parameter);
            if (uses("org.testng")) {
                if (runner.isBefore36(project) && GroupExpression.hasOperators(groups)) {
                    throw new Untranslatable(
                            "TestNG's engine cannot read the groups [" + groups + "]. List them with commas");
                }
            } else if (uses("junit") && !groups.isBlank()) {
                var classes = new ClassNames(classPath());
                translated = with(translated, Dom.leaf(parameter, GroupExpression.toTags(groups,
                        runner.isBefore36(project) ? classes::endingWith : classes::named)));
            }
        }
        return translated;
    }

    /** Surefire ignores suite files if tests are named. Their settings still apply here, because a replay names its test. */
    private Xpp3Dom withSuites(TestExecution run, Xpp3Dom configuration) throws MojoExecutionException, Untranslatable {
        var files = suiteFiles(configuration);
        if (files.isEmpty() || !runner.isBefore36(project)) {
            return configuration;
        }
        var none = Dom.of(SUITE_FILES);
        none.setAttribute(Xpp3Dom.SELF_COMBINATION_MODE_ATTRIBUTE, Xpp3Dom.SELF_COMBINATION_OVERRIDE);
        var translated = with(configuration, none);
        boolean isNamed = !value(configuration, "test", "test").isBlank()
                || (runner == Runner.FAILSAFE && !expressions.text("${it.test}").isBlank());
        SuiteFiles suites;
        try {
            suites = SuiteFiles.read(files);
        } catch (Untranslatable e) {
            if (isNamed) {
                return translated;
            }
            throw new Untranslatable(e.getMessage() + ". To simulate its tests, select them with -Dtest");
        }
        if (!suites.ignored().isEmpty()) {
            warnings.accept(runner.describe(run) + " is simulated without these settings of its suite files: "
                    + suites.ignored());
        }
        for (var groups : GROUPS.entrySet()) {
            if (!value(configuration, groups.getKey(), groups.getKey()).isBlank()) {
                suites.properties().remove(groups.getValue());
            }
        }
        translated = Xpp3Dom.mergeXpp3Dom(translated, Dom.of("configuration", Dom.of(PROPERTIES, suites.properties())));
        return isNamed ? translated : with(translated, Dom.leaf("test", String.join(",", suites.patterns())));
    }

    private List<File> suiteFiles(Xpp3Dom configuration) throws MojoExecutionException {
        var names = new ArrayList<String>();
        var given = configuration.getChild(SUITE_FILES);
        if (given == null || given.getChildCount() == 0) {
            names.addAll(List.of(value(configuration, SUITE_FILES, runner.prefix() + SUITE_FILES).split(",", -1)));
        } else {
            for (var file : given.getChildren()) {
                names.add(expressions.text(String.valueOf(file.getValue())));
            }
        }
        return names.stream().filter(name -> !name.isBlank())
                .map(name -> project.getBasedir().toPath().resolve(name.strip()).toFile()).toList();
    }

    private String value(Xpp3Dom configuration, String parameter, String property) throws MojoExecutionException {
        return expressions
                .text(Dom.value(configuration, parameter).filter(text -> !text.isEmpty())
                        .orElse("${" + property + "}"));
    }

    private static Xpp3Dom with(Xpp3Dom configuration, Xpp3Dom parameter) {
        var copy = Dom.without(configuration, parameter.getName());
        copy.addChild(parameter);
        return copy;
    }

    private boolean uses(String group) {
        return project.getArtifacts().stream().anyMatch(artifact -> artifact.getGroupId().equals(group));
    }

    private List<File> classPath() {
        var build = project.getBuild();
        return Stream.concat(Stream.of(build.getTestOutputDirectory(), build.getOutputDirectory()).map(File::new),
                project.getArtifacts().stream().map(Artifact::getFile)).toList();
    }
}
