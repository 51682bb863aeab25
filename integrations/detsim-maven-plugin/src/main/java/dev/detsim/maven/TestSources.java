package dev.detsim.maven;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.project.MavenProject;
import org.apache.maven.surefire.api.testset.TestListResolver;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Predicts which executions of a module will run tests, so that only those share a time budget. It reads the names of source files,
 * because later modules are not compiled yet when the first one needs its share.
 *
 * @param given Maven's system properties and those on its command line
 */
record TestSources(Runner runner, MavenProject module, Properties given) {
    private static final Pattern SOURCE = Pattern.compile("\\.(java|kt|groovy|scala)$");

    /** Returns the executions that are not skipped, and whose patterns match a source file or are in a file of their own. */
    Stream<TestExecution> executionsWithTests() {
        return new SkipRules(runner, module, given).activeExecutions().stream()
                .filter(run -> run.configuration().getChild("dependenciesToScan") != null
                        || !list(run.configuration(), SelectionTranslator.SUITE_FILES).isEmpty()
                        || !list(run.configuration(), "includesFile").isEmpty()
                        || !classes(run).isEmpty());
    }

    /** Returns the simple names of the source files that an execution's patterns match. */
    List<String> classes(TestExecution run) {
        return roots().flatMap(root -> matches(root, patterns(run.configuration())).stream()).sorted().toList();
    }

    private TestListResolver patterns(Xpp3Dom configuration) {
        var named = given.getProperty("test", runner == Runner.FAILSAFE ? given.getProperty("it.test", "") : "");
        if (!named.isBlank()) {
            return new TestListResolver(named);
        }
        var includes = list(configuration, "includes");
        var defaults = runner == Runner.FAILSAFE ? List.of("IT*", "*IT", "*ITCase")
                : List.of("Test*", "*Test", "*Tests", "*TestCase");
        return new TestListResolver(includes.isEmpty() ? defaults : includes, list(configuration, "excludes"));
    }

    private List<String> list(Xpp3Dom configuration, String parameter) {
        return new ModuleParameters(module, given).list(configuration, parameter, runner.prefix() + parameter);
    }

    /** Plugins add roots such as {@code src/test/kotlin} and {@code src/it/java} only when their module is built. */
    private Stream<Path> roots() {
        var conventional = Stream.of("test", "it", "integration-test")
                .flatMap(set -> Stream.of("java", "kotlin", "groovy", "scala")
                        .map(language -> "src/" + set + "/" + language));
        return Stream.concat(module.getTestCompileSourceRoots().stream(), conventional)
                .map(module.getBasedir().toPath()::resolve).distinct().filter(Files::isDirectory);
    }

    private static List<String> matches(Path root, TestListResolver patterns) {
        try (var files = Files.walk(root)) {
            return files.map(file -> root.relativize(file).toString().replace(File.separatorChar, '/'))
                    .filter(SOURCE.asPredicate())
                    .filter(file -> patterns.shouldRun(SOURCE.matcher(file).replaceFirst(".class"), null))
                    .map(file -> SOURCE.matcher(file.substring(file.lastIndexOf('/') + 1)).replaceFirst("")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "test sources [" + root + "]: expected a readable directory; check its permissions", e);
        }
    }
}
