package dev.detsim.gradle;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.runner.common.plugin.JvmTuning;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.common.plugin.RelayJvm;
import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.common.plugin.UserProperties;
import dev.detsim.runner.common.plugin.WorkLength;
import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gradle.api.Action;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.PathSensitivity;
import org.gradle.api.tasks.testing.Test;

/**
 * Hands a test JVM what detsim takes from outside, if it has detsim on its class path: the agent, the knobs, and the command that reports
 * print. No record, as Gradle's configuration cache cannot read one back.
 */
final class Launch implements Action<Task> {
    private final String command;
    private final CommandLine commandLine;
    private final Provider<Map<String, String>> variables;
    private final Provider<Map<String, String>> properties;

    private Launch(String command, CommandLine commandLine, Provider<Map<String, String>> variables,
            Provider<Map<String, String>> properties) {
        this.command = command;
        this.commandLine = commandLine;
        this.variables = variables;
        this.properties = properties;
    }

    static void prepare(Test task, Project project) {
        var variables = GivenOptions.variables(project);
        var properties = GivenOptions.properties(project);
        var gradle = new File(project.getRootDir(), "gradlew").exists() ? "./gradlew " : "gradle ";
        task.getInputs().property("detsim.variables", variables);
        task.getInputs().property("detsim.properties", properties);
        // Who sets a knob wants a run: other random seeds, the same seed once more, a file with its events.
        task.getOutputs().upToDateWhen(same -> variables.get().isEmpty() && properties.get().isEmpty());
        task.getOutputs().doNotCacheIf("detsim options are set",
                same -> !variables.get().isEmpty() || !properties.get().isEmpty());
        trackProjectOptions(task, project);
        // The configuration cache would keep the inherited variables for later builds. Those that the build file sets after this are kept.
        var environment = new HashMap<>(task.getEnvironment());
        environment.keySet().removeIf(OptionLookup::hasPrefix);
        task.setEnvironment(environment);
        task.doFirst(new Launch(gradle + initScripts(project) + Shell.word(task.getPath()),
                project.getObjects().newInstance(CommandLine.class), variables,
                properties));
    }

    /** Returns the arguments for the init scripts that mention detsim, and may thus apply this plugin. An IDE passes others. */
    private static String initScripts(Project project) {
        return project.getGradle().getStartParameter().getInitScripts().stream()
                .filter(script -> project.getResources().getText().fromFile(script).asString().contains("detsim"))
                .map(script -> "--init-script " + Shell.word(script.getAbsolutePath()) + " ")
                .collect(Collectors.joining());
    }

    /** Gradle itself tracks the task's system properties and the resources on its class path, but not the files that they name. */
    private static void trackProjectOptions(Test task, Project project) {
        task.getInputs().property("detsim.environment", project.provider(() -> new Options(task).variables()));
        task.getInputs()
                .files(project.provider(() -> task)
                        .flatMap(same -> project.files(task.getClasspath()).getElements().map(new Options(task))))
                .withPropertyName("detsim.files").withPathSensitivity(PathSensitivity.RELATIVE);
        task.getOutputs().upToDateWhen(same -> !choosesNewSeeds((Test) same));
        task.getOutputs().doNotCacheIf("detsim chooses new seeds", same -> choosesNewSeeds((Test) same));
    }

    private static boolean choosesNewSeeds(Test task) {
        return new Options(task).choosesNewSeeds(task.getClasspath().getFiles());
    }

    @Override
    public void execute(Task task) {
        var test = (Test) task;
        commandLine.requireEffectiveOptions(test, variables.get());
        test.getClasspath().getFiles().stream().filter(file -> file.getName().startsWith("detsim-agent")).findFirst()
                .ifPresent(agent -> start(test, agent));
    }

    /** Returns the collector and the compiler for a single seed or a sweep in worlds, unless the build has chosen them. */
    private List<String> tuning(Test test) {
        var given = String.join(" ", test.getAllJvmArgs()) + " " + test.getEnvironment().entrySet().stream()
                .filter(variable -> variable.getKey().matches(".*JAVA_.*OPTIONS")).toList();
        var all = new HashMap<>(OptionValues.texts(test.getSystemProperties()));
        all.putAll(variables.get());
        all.putAll(properties.get());
        var options = new OptionValues(List.of(all));
        if (!JvmTuning.isOneRun(options) && !test.getName().equals(WorldsTest.NAME)) {
            return List.of();
        }
        var length = WorkLength.in(test.getTemporaryDir().toPath(), test.getPath(), all);
        test.systemProperty(WorkLength.PROPERTY, length.file());
        return JvmTuning.ofSuite(given, options, length.isCheaperWithC1());
    }

    private void start(Test test, File agent) {
        boolean hasOwnAgent =
                test.getAllJvmArgs().stream().anyMatch(each -> each.matches("-javaagent:.*detsim-agent.*"));
        var tuning = tuning(test);
        test.jvmArgs(tuning);
        if (!hasOwnAgent) {
            test.systemProperty("dev.detsim.launch.added", "agent " + String.join(" ", tuning));
        }
        var given = new OptionValues(List.of(properties.get(), variables.get()));
        if (OptionLookup.find(test.getSystemProperties(), "detsim.command") == null
                && OptionLookup.find(properties.get(), "detsim.command") == null) {
            test.systemProperty("detsim.command", command);
        }
        test.systemProperty(UserProperties.PROPERTY, commandLine.userProperties().encoded());
        TestConsole.prepare(test);
        if (test.getName().equals(WorldsTest.NAME) && given.get("detsim.progress").isEmpty()) {
            TestHeartbeat.watch(test);
        }
        test.setSystemProperties(overridden(test.getSystemProperties(), properties.get()));
        test.systemProperty("dev.detsim.gradle.results", test.getBinaryResultsDirectory().get().getAsFile().getPath());
        var environment = overridden(test.getEnvironment(), variables.get());
        if (test.getName().equals(WorldsTest.NAME) && OptionLookup.find(environment, "DETSIM_ALL") == null) {
            environment.put("DETSIM_ALL", "true");
        }
        test.setEnvironment(environment);
        // On an older JDK, the engine starts a child JVM with the agent.
        if (test.getJavaLauncher().get().getMetadata().getLanguageVersion().canCompileOrRun(DetsimPlugin.JDK)
                && (hasOwnAgent || !onlyRelays(test))) {
            test.jvmArgs("-javaagent:" + agent);
        }
    }

    /** If only a file asks for plain tests in simulations, the agent of the test JVM decides whether their processes share loggers. */
    private static boolean onlyRelays(Test test) {
        var options = new Options(test);
        var classPath = test.getClasspath().getFiles();
        var values = options.values(classPath);
        return values.simulatesPlainTests() == options.values(List.of()).simulatesPlainTests()
                && RelayJvm.suffices(test.getAllJvmArgs(), OptionValues.texts(test.getEnvironment()), values,
                        classPath.stream().map(File::toPath).toList());
    }

    /** Returns the values of the build file, in which the user's options replace those of any spelling. */
    private static Map<String, Object> overridden(Map<String, Object> ofBuildFile, Map<String, String> given) {
        var all = new HashMap<>(ofBuildFile);
        given.keySet().forEach(name -> OptionLookup.spellings(ofBuildFile.keySet(), name).forEach(all::remove));
        all.putAll(given);
        return all;
    }
}
