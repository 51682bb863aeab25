package dev.detsim.runner.jvm;

import dev.detsim.runner.jvm.launch.JvmArguments;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What Surefire or Failsafe has told a test JVM. Both plugins start the same program with the same system properties.
 *
 * @param configuration the file that the JVM's command names; empty if it cannot be read
 */
record SurefireFork(Properties system, Properties configuration) {
    /** The main jar or class, a directory, the name of a dump file, and the configuration file in that directory. */
    private static final Pattern COMMAND =
            Pattern.compile("(?:surefirebooter\\S*\\.jar|ForkedBooter) (.+) \\S+-jvmRun\\d+ (\\S+)");
    private static final Pattern INTEGRATION_TEST = Pattern.compile("(.*\\.)?IT[^.]*|.*IT(Case)?(\\$.*)?");

    static SurefireFork of(Properties system) {
        var configuration = new Properties();
        var command = COMMAND.matcher(JvmArguments.surefireCommand(system));
        if (command.find()) {
            try (var file = Files.newInputStream(Path.of(command.group(1), command.group(2)))) {
                configuration.load(file);
            } catch (IOException | IllegalArgumentException unreadable) {
                configuration.clear();
            }
        }
        return new SurefireFork(system, configuration);
    }

    /** Returns whether the plugin is Failsafe. A POM can change each of the three signs, so one is enough. */
    boolean isFailsafe(MavenArguments arguments) {
        return configuration.getProperty("reportsDirectory", "").replace(system.getProperty("basedir", ""), "")
                .contains("failsafe")
                || (arguments.reachesIntegrationTests() && (testsTheJar() || hasOnlyIntegrationTests()));
    }

    /** Failsafe puts the module's jar after the test classes, where Surefire puts the directory of classes. */
    private boolean testsTheJar() {
        var path = system.getProperty("surefire.test.class.path", "").split(File.pathSeparator, -1);
        return path.length > 1 && path[1].endsWith(".jar")
                && Path.of(path[0]).resolveSibling(new File(path[1]).getName()).equals(Path.of(path[1]));
    }

    private boolean hasOnlyIntegrationTests() {
        boolean isSurefireSelection = system.containsKey("test") && !system.containsKey("it.test");
        return !isSurefireSelection && configuration.containsKey("tc.0")
                && configuration.stringPropertyNames().stream().filter(name -> name.startsWith("tc."))
                        .map(configuration::getProperty).allMatch(INTEGRATION_TEST.asMatchPredicate());
    }

    /** Returns the arguments of Maven's process, for launchers that do not export them; empty if the system does not tell them. */
    String mavenCommandLine() {
        return Optional.ofNullable(configuration.getProperty("pluginPid")).filter(pid -> pid.matches("\\d{1,18}"))
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid))).flatMap(maven -> maven.info().arguments())
                .stream()
                .flatMap(Stream::of).dropWhile(word -> !word.matches("org\\.codehaus\\..*Launcher|.*MavenWrapperMain"))
                .skip(1)
                .collect(Collectors.joining(" "));
    }
}
