package dev.detsim.runner.jvm;

import dev.detsim.core.run.EarlyClasses;
import dev.detsim.runner.option.Knob;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What makes another JVM one like this: the arguments of its launcher, and what it is told when it has started. */
final class JvmCommand {
    /** Their options are among the arguments of this JVM already. */
    static final Set<String> VARIABLES = Set.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS");
    /**
     * A debugger, a management port or an IDE waits at one end, and only one JVM can take it; or one file gets what the JVM tells or
     * keeps. Without a minus, it comes from the file that {@code -XX:Flags} names.
     */
    private static final Pattern ONLY_ONCE = Pattern.compile("-agentlib:jdwp.*|-agentpath:.*jdwp.*|-Xrunjdwp.*|-Xdebug"
            + "|-Dcom\\.sun\\.management\\.jmxremote\\.port=.*|-javaagent:.*idea_rt\\.jar.*|-XX:StartFlightRecording.*"
            + "|-XX:(AOTCacheOutput|ArchiveClassesAtExit)=.*|[^-].*|-Xloggc:.*|-Xlog:[^:]*:(?!std(out|err)\\b)[^:].*");
    /** What follows from how a JVM was started, and the encoding in which this one reads what another prints. */
    private static final Pattern OF_ONE_JVM = Pattern.compile("java\\.vm\\.(info|compressedOopsMode)"
            + "|sun\\.(java\\.(command|launcher)|management\\.compiler)|jdk\\.module\\.main.*|std(out|err)\\.encoding");
    /** What each JVM finds out by itself, or is told by other options. */
    private static final Pattern OF_THE_JDK =
            Pattern.compile("java\\.(home|library\\.path|(version|vendor|vm|specification"
                    + "|runtime|class)\\..*|version|vendor)|os\\..*|jdk\\.debug|native\\.encoding|(file|path|line)\\.separator"
                    + "|sun\\.(arch|boot|cpu|io|java|jnu)\\..*");
    private static final List<String> PRINTS = List.of("-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8");

    private JvmCommand() {
    }

    /** All but the launcher itself. */
    static List<String> arguments(ThisJvm jvm, Conditions conditions, Class<?> main, String argument) {
        var command = new ArrayList<>(kept(jvm, conditions));
        command.addAll(PRINTS);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, jvm.classPath())));
        command.addAll(start(main));
        command.add(argument);
        return command;
    }

    private static List<String> kept(ThisJvm jvm, Conditions conditions) {
        return conditions.appliedTo(
                jvm.arguments().stream().filter(given -> !ONLY_ONCE.matcher(given).matches()).toList());
    }

    /** The options of a JVM that is started by hand for one seed; {@code settings} take the place of all knobs. */
    static List<String> replay(ThisJvm jvm, List<String> settings) {
        var kept = kept(jvm, Conditions.REPLAY).stream()
                .filter(given -> !given.startsWith("-D") || !Knob.isMeantBy(given.substring(2).replaceFirst("=.*", "")))
                .toList();
        var properties = handedOn(jvm.properties()).stream()
                .filter(name -> !OF_THE_JDK.matcher(name).matches() && !Knob.isMeantBy(name))
                .map(name -> "-D" + name + "=" + jvm.properties().getProperty(name)).filter(one -> !kept.contains(one));
        var collector = kept.stream().anyMatch(Conditions.COLLECTOR.asMatchPredicate()) ? Stream.<String>empty()
                : Stream.of("-XX:+UseSerialGC");
        return Stream.of(kept.stream(), collector, properties, settings.stream().map("-D"::concat),
                Stream.of("-cp", String.join(File.pathSeparator, jvm.lastingClassPath()))).flatMap(part -> part)
                .toList();
    }

    /** As the argument file of the launcher, whose length has no limit, has them. */
    static String file(List<String> arguments) {
        return arguments.stream().map(argument -> "\"" + argument.replace("\\", "\\\\").replace("\"", "\\\"")
                .replace("\n", "\\n").replace("\r", "\\r") + "\"").collect(Collectors.joining("\n", "", "\n"));
    }

    private static List<String> start(Class<?> main) {
        var module = main.getModule();
        return module.isNamed() ? List.of("-m", module.getName() + "/" + main.getName()) : List.of(main.getName());
    }

    /** What has changed since the start of this JVM, for the other one to change, too. */
    static Message.Settings settings(ThisJvm jvm, Conditions conditions) {
        var properties = new TreeMap<String, String>();
        handedOn(jvm.properties()).forEach(name -> properties.put(name, jvm.properties().getProperty(name)));
        properties.putAll(conditions.overrides().properties());
        return new Message.Settings(properties,
                conditions.overrides().assertions().map(AssertionStatus::parse)
                        .orElseGet(() -> AssertionStatus.of(jvm.test())),
                AssertionStatus.of(ClassLoader.getPlatformClassLoader()), EarlyClasses.names(),
                conditions.use().load());
    }

    /** The names of the properties that must be the same in both. */
    static List<String> handedOn(Properties all) {
        return all.stringPropertyNames().stream().filter(name -> !OF_ONE_JVM.matcher(name).matches()).sorted().toList();
    }
}
