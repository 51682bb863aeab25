package dev.detsim.runner.report;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tool that started this JVM, recognised by the system properties that it sets.
 *
 * @param kind    what it is
 * @param program how it is called from the root of the build: by the wrapper, if the project has one
 * @param task    what runs these tests
 */
public record LaunchTool(Kind kind, String program, String task) {
    /** Kinds of tools. */
    public enum Kind {
        /** Surefire or Failsafe. */
        MAVEN,
        /** The same, in a build of several modules. */
        MAVEN_MODULES,
        /** A test worker of Gradle. */
        GRADLE,
        /** An IDE, the console launcher, anything else. */
        OTHER
    }

    /** Maven, and a project of one module. */
    public static final LaunchTool MAVEN = new LaunchTool(Kind.MAVEN, "mvn", "test");
    /** Maven, and a project of several modules. */
    public static final LaunchTool MAVEN_MODULES = new LaunchTool(Kind.MAVEN_MODULES, "mvn", "test");
    /** Gradle, and a project without settings. */
    public static final LaunchTool GRADLE = new LaunchTool(Kind.GRADLE, "gradle", "test");
    /** What has no command. */
    public static final LaunchTool OTHER = new LaunchTool(Kind.OTHER, "", "");

    /** The options without which the build may not find its tests or what they need: profiles, settings and the repository. */
    private static final Pattern FOR_THE_BUILD = Pattern.compile(
            "(?<!\\S)(?:(?:-P|-s|--activate-profiles|--settings)[\\s=]*\\S+|-Dmaven\\.repo\\.local=\\S+)");

    /** Looks at the system properties of the JVM and at its environment. */
    public static LaunchTool of(Properties system, Map<String, String> environment) {
        if (system.containsKey("org.gradle.test.worker") || command(system).contains("worker.org.gradle")) {
            return gradle(system);
        }
        var maven = system.containsKey("surefire.test.class.path") || system.containsKey("surefire.real.class.path")
                || command(system).contains("surefire");
        return maven ? maven(system, environment) : OTHER;
    }

    /** Surefire tells the folder of the module whose tests it runs, and Maven's script where the build begins and its options. */
    private static LaunchTool maven(Properties system, Map<String, String> environment) {
        var above = folder(system, "basedir").stream().flatMap(LaunchTool::above).skip(1);
        var tool = above.anyMatch(folder -> Files.exists(folder.resolve("pom.xml"))) ? MAVEN_MODULES : MAVEN;
        var options = FOR_THE_BUILD.matcher(environment.getOrDefault("MAVEN_CMD_LINE_ARGS", "")).results()
                .flatMap(option -> Stream.of(option.group().split("\\s+"))).map(Shell::word);
        var task = Stream.concat(Stream.of(tool.task), options).collect(Collectors.joining(" "));
        return Optional.ofNullable(environment.get("MAVEN_PROJECTBASEDIR"))
                .filter(root -> Files.exists(Path.of(root, "mvnw"))).map(_ -> tool.calledBy("./mvnw")).orElse(tool)
                .running(task);
    }

    /** A worker runs in the folder of its project, and has one for temporary files that is named after its task. */
    private static LaunchTool gradle(Properties system) {
        var project = folder(system, "user.dir");
        var root = project.stream().flatMap(LaunchTool::above).filter(LaunchTool::hasSettings).findFirst();
        if (root.isEmpty()) {
            return GRADLE;
        }
        var task = folder(system, "org.gradle.internal.worker.tmpdir").map(work -> work.getParent().getFileName())
                .map(Path::toString).orElse(GRADLE.task);
        var path = (":" + root.get().relativize(project.get()) + ":").replace('/', ':').replace("::", ":");
        var tool = new LaunchTool(Kind.GRADLE, GRADLE.program, path + task);
        return Files.exists(root.get().resolve("gradlew")) ? tool.calledBy("./gradlew") : tool;
    }

    private static boolean hasSettings(Path folder) {
        return Stream.of("settings.gradle.kts", "settings.gradle", "settings.gradle.dcl")
                .anyMatch(file -> Files.exists(folder.resolve(file)));
    }

    private LaunchTool calledBy(String wrapper) {
        return new LaunchTool(kind, wrapper, task);
    }

    private LaunchTool running(String what) {
        return new LaunchTool(kind, program, what);
    }

    private static Optional<Path> folder(Properties system, String name) {
        return Optional.ofNullable(system.getProperty(name)).map(Path::of).map(Path::toAbsolutePath);
    }

    /** The folder and all that it is in. */
    private static Stream<Path> above(Path folder) {
        return Stream.iterate(folder, one -> one != null, Path::getParent);
    }

    private static String command(Properties system) {
        return system.getProperty("sun.java.command", "") + system.getProperty("java.class.path", "");
    }
}
