package dev.detsim.runner.jvm;

import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.common.plugin.UserProperties;
import dev.detsim.runner.jvm.launch.JvmArguments;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tool that started this JVM, recognised by the system properties that it sets.
 *
 * @param kind    what it is
 * @param program how it is called from the root of the build: by the wrapper, if the project has one
 * @param task    what runs these tests
 * @param properties the properties that the user gave to it
 * @param isInferred whether the properties are inferred from those of this JVM, because the tool does not reveal its command line
 */
public record LaunchTool(Kind kind, String program, String task, UserProperties properties, boolean isInferred) {
    /** Kinds of tools. */
    public enum Kind {
        /** Surefire, or detsim's Maven plugin. */
        MAVEN,
        /** The same, in a build of several modules. */
        MAVEN_MODULES,
        /** Failsafe. */
        FAILSAFE,
        /** Failsafe, in a build of several modules. */
        FAILSAFE_MODULES,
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

    /** The system property in which a replay script keeps the tool of the build that wrote it. */
    private static final String SAVED = "dev.detsim.launch.tool";
    /** System properties that a JVM, Gradle or detsim sets. Some builds forward all of the daemon's properties. */
    private static final Pattern NOT_FORWARDED =
            Pattern.compile("(java|jdk|sun|user|library\\.jansi|net\\.bytebuddy)\\..*");

    /** Creates a tool that was called without properties. */
    public LaunchTool(Kind kind, String program, String task) {
        this(kind, program, task, UserProperties.NONE, false);
    }

    /** Looks at the system properties of the JVM and at its environment. */
    public static LaunchTool of(Properties system, Map<String, String> environment) {
        if (system.containsKey(SAVED)) {
            var parts = system.getProperty(SAVED).split("\t", -1);
            return new LaunchTool(Kind.valueOf(parts[0]), parts[1], parts[2], UserProperties.decode(parts[3]),
                    Boolean.parseBoolean(parts[4]));
        }
        if (system.containsKey("org.gradle.test.worker") || command(system).contains("worker.org.gradle")) {
            var tool = gradle(system);
            var properties = fromPlugin(system)
                    .orElseGet(() -> forwarded(system, ManagementFactory.getRuntimeMXBean().getInputArguments()));
            return new LaunchTool(tool.kind, tool.program, tool.task, properties,
                    fromPlugin(system).isEmpty() && !properties.equals(UserProperties.NONE));
        }
        var maven = system.containsKey("surefire.test.class.path") || system.containsKey("surefire.real.class.path")
                || command(system).contains("surefire");
        return maven ? maven(system, environment) : OTHER;
    }

    /** Returns the system property, as {@code name=value}, from which {@link #of} restores this tool. */
    public String saved() {
        return Secrets.composed(SAVED + "=" + String.join("\t", kind.name(), program, task,
                properties.withoutSecrets().encoded(), Boolean.toString(isInferred)));
    }

    private static Optional<UserProperties> fromPlugin(Properties system) {
        return Optional.ofNullable(system.getProperty(UserProperties.PROPERTY)).map(UserProperties::decode);
    }

    /** Returns the system properties of a Gradle task in both forms from which a build file usually takes them. */
    static UserProperties forwarded(Properties system, List<String> jvmArguments) {
        var given = new TreeMap<String, String>();
        jvmArguments.stream().filter(argument -> argument.startsWith("-D"))
                .map(argument -> argument.substring(2).split("=", 2))
                .filter(parts -> system.containsKey(parts[0]) && !NOT_FORWARDED.matcher(parts[0]).matches()
                        && !JvmArguments.describesJdk(parts[0]) && !JvmArguments.describesJvm(parts[0]))
                .forEach(parts -> given.put(parts[0], parts.length == 1 ? "" : parts[1]));
        return UserProperties.ofGradle(given, given);
    }

    /** Surefire tells the folder of the module whose tests it runs, and Maven's script where the build begins and its options. */
    private static LaunchTool maven(Properties system, Map<String, String> environment) {
        var fork = SurefireFork.of(system);
        var arguments = MavenArguments.parse(Optional.ofNullable(environment.get("MAVEN_CMD_LINE_ARGS"))
                .map(line -> environment.getOrDefault("MAVEN_ARGS", "") + " " + line).orElseGet(fork::mavenCommandLine),
                system);
        boolean isFailsafe = fromPlugin(system).isEmpty() && fork.isFailsafe(arguments);
        var task = Stream.concat(arguments.goals(isFailsafe), arguments.options().stream()).map(Shell::word)
                .collect(Collectors.joining(" "));
        var program = Optional.ofNullable(environment.get("MAVEN_PROJECTBASEDIR")).map(root -> Path.of(root, "mvnw"))
                .filter(Files::exists).map(wrapper -> arguments.namesPom() ? Shell.word(wrapper.toString()) : "./mvnw")
                .orElse(MAVEN.program);
        return new LaunchTool(mavenKind(system, isFailsafe), program, task,
                fromPlugin(system).orElse(arguments.properties()), false);
    }

    private static Kind mavenKind(Properties system, boolean isFailsafe) {
        var above = folder(system, "basedir").stream().flatMap(LaunchTool::above).skip(1);
        if (above.anyMatch(folder -> Files.exists(folder.resolve("pom.xml")))) {
            return isFailsafe ? Kind.FAILSAFE_MODULES : Kind.MAVEN_MODULES;
        }
        return isFailsafe ? Kind.FAILSAFE : Kind.MAVEN;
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
        var tool = new LaunchTool(Kind.GRADLE, GRADLE.program, Shell.word(path + task));
        return Files.exists(root.get().resolve("gradlew")) ? tool.calledBy("./gradlew") : tool;
    }

    private static boolean hasSettings(Path folder) {
        return Stream.of("settings.gradle.kts", "settings.gradle", "settings.gradle.dcl")
                .anyMatch(file -> Files.exists(folder.resolve(file)));
    }

    private LaunchTool calledBy(String wrapper) {
        return new LaunchTool(kind, wrapper, task);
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
