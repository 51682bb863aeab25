package dev.detsim.tests.jvm;

import dev.detsim.tests.docs.Repository;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A builder for a JVM that a test starts. By default, the JVM has this JVM's JDK, class path and environment, and no agent. It uses C1 and
 * the serial collector, unless an option chooses a compiler or a collector.
 */
public final class AnotherJvm {
    /** Without C2, the default is 48 MB, which large programs fill. */
    static final String CODE_CACHE = "-XX:ReservedCodeCacheSize=200m";
    /** By default, the JVM makes a full collection each time that its classes have grown by a few megabytes. */
    static final String METASPACE = "-XX:MetaspaceSize=256m";
    /** They save two thirds of a JVM's page faults. Empty unless Linux offers them on request. */
    static final Optional<String> HUGE_PAGES =
            Optional.of("-XX:+UseTransparentHugePages").filter(any -> offersHugePages());

    private final List<String> mainAndArguments;
    private final List<String> options = new ArrayList<>();
    private final Map<String, String> variables = new TreeMap<>();
    private List<String> launcher = List.of(tool("java"));
    private String classPath = System.getProperty("java.class.path");
    private Duration limit = ProcessResult.NO_LIMIT;
    private boolean isTuned = true;

    private AnotherJvm(String main, List<String> arguments) {
        mainAndArguments = Stream.concat(Stream.of(main), arguments.stream()).toList();
    }

    /** Returns a JVM that runs a main class. */
    public static AnotherJvm of(Class<?> main, String... arguments) {
        return of(main, List.of(arguments));
    }

    /** Returns a JVM that runs a main class. */
    public static AnotherJvm of(Class<?> main, List<String> arguments) {
        return of(main.getName(), arguments);
    }

    /** Returns a JVM that runs a main class which this JVM need not have. */
    public static AnotherJvm of(String main, List<String> arguments) {
        return new AnotherJvm(main, arguments);
    }

    /** Runs a main class to its end. */
    public static ProcessResult run(List<String> options, Class<?> main, List<String> arguments)
            throws IOException, InterruptedException {
        return of(main, arguments).options(options).run();
    }

    /** Returns the path of a program of this JDK, such as {@code jdb}. */
    public static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /** Returns the options of this JVM that start with a prefix. */
    public static Stream<String> own(String prefix) {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith(prefix));
    }

    /** Returns the options that attach all agents of this JVM. */
    public static Stream<String> agent() {
        return own("-javaagent:");
    }

    /** Returns the option that attaches detsim's agent: that of this JVM, or else that of this build. */
    public static String detsimAgent() {
        return agent().filter(option -> option.contains("detsim-agent")).findFirst()
                .orElseGet(() -> "-javaagent:" + Repository.ROOT.resolve("detsim-agent/target/detsim-agent.jar"));
    }

    /** Adds detsim's agent. */
    public AnotherJvm withAgent() {
        return options(detsimAgent());
    }

    /** Adds all options of this JVM, and no others. */
    public AnotherJvm withOwnOptions() {
        return options(own("").toList()).untuned();
    }

    /** Adds options. A {@code -cp} among them replaces the class path. */
    public AnotherJvm options(String... more) {
        return options(List.of(more));
    }

    /** Adds options. A {@code -cp} among them replaces the class path. */
    public AnotherJvm options(List<String> more) {
        options.addAll(more);
        return this;
    }

    /** Replaces the class path. */
    public AnotherJvm classPath(String entries) {
        classPath = entries;
        return this;
    }

    /** Leaves the choice of the compiler and the collector to the JVM. */
    public AnotherJvm untuned() {
        isTuned = false;
        return this;
    }

    /** Replaces the command {@code java}. */
    public AnotherJvm launcher(String executable) {
        launcher = List.of(executable);
        return this;
    }

    /** Puts a command such as {@code setsid} before {@code java}. */
    public AnotherJvm under(String... wrapper) {
        launcher = Stream.concat(Stream.of(wrapper), launcher.stream()).toList();
        return this;
    }

    /** Adds environment variables. */
    public AnotherJvm environment(Map<String, String> more) {
        variables.putAll(more);
        return this;
    }

    /** Sets the real time after which {@link #run()} kills the JVM. */
    public AnotherJvm limit(Duration hung) {
        limit = hung;
        return this;
    }

    /** Returns the command line. */
    public List<String> command() {
        return Stream.of(launcher, List.of("-cp", classPath), tuning(), options, mainAndArguments)
                .flatMap(List::stream).toList();
    }

    /** Most JVMs of tests end before C2 or a parallel collector would pay. */
    private List<String> tuning() {
        return Stream.of(unlessChosen("-XX:TieredStopAtLevel=1", "-Xint|-Xcomp|-XX:.*Tiered.*"),
                unlessChosen(CODE_CACHE, "-XX:ReservedCodeCacheSize=.*"),
                unlessChosen(METASPACE, "-XX:(Max)?MetaspaceSize=.*"),
                HUGE_PAGES.stream().flatMap(option -> unlessChosen(option, "-XX:[+-]Use\\w*(Pages|ZGC)")),
                unlessChosen("-XX:+UseSerialGC", "-XX:[+-]Use\\w*GC")).flatMap(option -> option).toList();
    }

    private static boolean offersHugePages() {
        try {
            return Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled")).contains("[madvise]");
        } catch (IOException absent) {
            return false;
        }
    }

    private Stream<String> unlessChosen(String option, String choices) {
        return isTuned && options.stream().noneMatch(each -> each.matches(choices)) ? Stream.of(option)
                : Stream.empty();
    }

    /** Returns a builder for a test that needs another directory or other streams. Standard error is merged into standard output. */
    public ProcessBuilder builder() {
        var builder = new ProcessBuilder(command()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        return builder;
    }

    /** Starts the JVM. The caller reads its output and ends it. */
    public Process start() throws IOException {
        return builder().start();
    }

    /** Runs the JVM to its end. */
    public ProcessResult run() throws IOException, InterruptedException {
        return ProcessResult.of(builder(), limit);
    }
}
