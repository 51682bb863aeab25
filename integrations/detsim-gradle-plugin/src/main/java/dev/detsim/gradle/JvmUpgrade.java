package dev.detsim.gradle;

import dev.detsim.runner.common.plugin.Jacoco;
import dev.detsim.runner.common.plugin.JvmOptions;
import dev.detsim.runner.common.plugin.ProjectJvm;
import dev.detsim.runner.common.plugin.Upgrade;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.gradle.api.Action;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.file.FileCollection;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.testing.Test;
import org.gradle.jvm.toolchain.JavaLauncher;

/**
 * Adapts the JVM options of {@code detsimTest} to its JDK, prints all upgrades, and tells the test JVM how to undo them. It is not a record,
 * because Gradle's configuration cache has to store it.
 */
final class JvmUpgrade implements Action<Task> {
    private static final Pattern JACOCO_JAR = Pattern.compile("(?<=^-javaagent:)[^=]*jacocoagent\\.jar");

    private final Provider<String> java;
    private final Provider<Integer> jdk;
    private final Provider<List<String>> descriptions;
    private final FileCollection brought;
    private final FileCollection restored;
    private final FileCollection jacoco;

    JvmUpgrade(Project project, Test test, Libraries libraries) {
        java = project.provider(() -> launcher(test).map(own -> own.getExecutablePath().getAsFile().getPath())
                .orElse(new File(System.getProperty("java.home"), "bin/java").getPath()));
        jdk = project.provider(() -> launcher(test).map(own -> own.getMetadata().getLanguageVersion().asInt())
                .orElse(Runtime.version().feature()));
        descriptions = project.provider(() -> describe(libraries));
        brought = libraries.brought();
        restored = libraries.restored();
        jacoco = libraries.newJacoco();
    }

    /** The simulation does not need the JDK of {@code test}, so that JDK may be missing. Gradle has no public type for that failure. */
    private static Optional<JavaLauncher> launcher(Test test) {
        try {
            return Optional.ofNullable(test.getJavaLauncher().getOrNull());
        } catch (RuntimeException missing) {
            test.getLogger().warn("detsim: The JDK of [{}] was not found, so failures are compared with Gradle's JDK",
                    test.getPath());
            return Optional.empty();
        }
    }

    private static List<String> describe(Libraries libraries) {
        var all = new ArrayList<>(libraries.changes().descriptions());
        libraries.oldJacoco().ifPresent(
                own -> all.add(Upgrade.JACOCO.describe(own, Upgrade.JACOCO.replacementOf(own).orElseThrow())));
        return all;
    }

    @Override
    public void execute(Task task) {
        var test = (Test) task;
        var files = new TreeMap<String, String>();
        brought.forEach(jar -> files.put(jar.getPath(), restored.getFiles().stream()
                .filter(own -> artifact(own).equals(artifact(jar))).map(File::getPath).findFirst().orElse("")));
        var removed = new ArrayList<String>();
        adaptOptions(test, removed, files);
        adaptProperties(test, removed);
        var own = new ProjectJvm(java.get(), jdk.get(), descriptions.get(), removed, files);
        var upgrades = own.upgrades(test.getJavaLauncher().get().getMetadata().getLanguageVersion().asInt());
        if (!upgrades.isEmpty()) {
            task.getLogger().lifecycle("detsim: " + ProjectJvm.notice(upgrades));
        }
        var file = new File(task.getTemporaryDir(), "upgrades.properties");
        try {
            own.save(file.toPath());
        } catch (IOException e) {
            throw new UncheckedIOException("[" + file + "]: expected a writable file", e);
        }
        test.systemProperty(ProjectJvm.PROPERTY, file.getPath());
    }

    private static String artifact(File jar) {
        return jar.getName().replaceFirst("-\\d.*", "");
    }

    /** An agent appears twice if the build gives it to all test tasks, because {@code detsimTest} also copies it from {@code test}. */
    private void adaptOptions(Test test, List<String> removed, Map<String, String> files) {
        var given = new ArrayList<>(Objects.requireNonNullElse(test.getJvmArgs(), List.of()));
        test.getJvmArgumentProviders().forEach(provider -> provider.asArguments().forEach(given::add));
        var options = new ArrayList<String>();
        for (String option : given) {
            String adapted = Jacoco.withExclusions(withNewJacoco(option, files));
            if (JvmOptions.isRejected(option)) {
                removed.add(option);
            } else if (!option.startsWith("-javaagent:") || !options.contains(adapted)) {
                options.add(adapted);
            }
        }
        if (options.stream().anyMatch(option -> option.startsWith("-XX:"))) {
            options.add(0, JvmOptions.IGNORE_UNKNOWN);
        }
        test.getJvmArgumentProviders().clear();
        test.setJvmArgs(options);
    }

    private String withNewJacoco(String option, Map<String, String> files) {
        var own = JACOCO_JAR.matcher(option);
        if (jacoco.isEmpty() || !own.find()) {
            return option;
        }
        String jar = jacoco.getSingleFile().getPath();
        files.put(jar, own.group());
        return option.replace(own.group(), jar);
    }

    private static void adaptProperties(Test test, List<String> removed) {
        for (var property : new TreeMap<>(test.getSystemProperties()).entrySet()) {
            String option = "-D" + property.getKey() + "=" + Objects.toString(property.getValue(), "");
            if (JvmOptions.isRejected(option)) {
                removed.add(option);
                test.getSystemProperties().remove(property.getKey());
            }
        }
    }
}
