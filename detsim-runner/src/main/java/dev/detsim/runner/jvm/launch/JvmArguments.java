package dev.detsim.runner.jvm.launch;

import dev.detsim.runner.common.plugin.WorkLength;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rules for which arguments and system properties a new JVM inherits from this one. */
public final class JvmArguments {
    /** Variables that a new JVM must not get, because their options are already among the arguments of this one. */
    public static final Set<String> VARIABLES = Set.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS");

    /** Arguments that claim a port or a file, which only one JVM can have. One without a hyphen comes from {@code -XX:Flags}. */
    private static final Pattern ONLY_ONCE = Pattern.compile("-agentlib:jdwp.*|-agentpath:.*jdwp.*|-Xrunjdwp.*|-Xdebug"
            + "|-Dcom\\.sun\\.management\\.jmxremote\\.port=.*|-XX:StartFlightRecording.*"
            + "|-XX:(AOTCacheOutput|ArchiveClassesAtExit)=.*|[^-].*|-Xloggc:.*|-Xlog:[^:]*:(?!std(out|err)\\b)[^:].*"
            + "|-D" + Pattern.quote(PluginDaemon.ADDED) + "=.*");
    /** The agents with which IntelliJ IDEA observes the JVM that it has started. */
    private static final Pattern OF_THE_IDE =
            Pattern.compile("-javaagent:[^=]*(idea_rt|debugger-agent|kotlinx-coroutines-core[^=/\\\\]*)\\.jar(=.*)?");
    /** Properties that follow from how a JVM was started. */
    private static final Pattern OF_ONE_JVM = Pattern.compile("java\\.vm\\.(info|compressedOopsMode)"
            + "|sun\\.(java\\.(command|launcher)|management\\.compiler)|jdk\\.module\\.main.*|std(out|err)\\.encoding"
            + "|" + Pattern.quote(WorkLength.PROPERTY) + "|" + Pattern.quote(PluginDaemon.ADDED));
    /** Properties that a JVM derives from its JDK and its machine. */
    private static final Pattern OF_THE_JDK =
            Pattern.compile("java\\.(home|library\\.path|(version|vendor|vm|specification"
                    + "|runtime|class)\\..*|version|vendor)|os\\..*|jdk\\.debug|native\\.encoding|(file|path|line)\\.separator"
                    + "|sun\\.(arch|boot|cpu|io|java|jnu)\\..*");
    /** The prefix hides this property from simulations, like Surefire's own. */
    private static final String SUREFIRE_COMMAND = "surefire.detsim.command";

    private JvmArguments() {
    }

    /** Returns whether a new JVM gets this argument too. */
    public static boolean isInherited(String argument) {
        return !ONLY_ONCE.matcher(argument).matches() && !OF_THE_IDE.matcher(argument).matches();
    }

    static boolean isDebugger(String argument) {
        return argument.matches("-agentlib:jdwp.*|-agentpath:.*jdwp.*|-Xrunjdwp.*");
    }

    /** Returns whether a system property follows from how the JVM was started. */
    public static boolean describesJvm(String property) {
        return OF_ONE_JVM.matcher(property).matches();
    }

    /** Returns whether a JVM derives a system property from its JDK and its machine. */
    public static boolean describesJdk(String property) {
        return OF_THE_JDK.matcher(property).matches();
    }

    /** Returns the system properties for a JVM of another JDK, which has its own default encodings. */
    static Map<String, String> inheritedProperties(Properties system) {
        var inherited = new TreeMap<String, String>();
        system.stringPropertyNames().stream()
                .filter(name -> name.equals("java.class.path") || !describesJvm(name) && !describesJdk(name))
                .filter(name -> !name.matches("(file|stdin|sun\\.std(out|err))\\.encoding|jdk\\.module\\..*"))
                .forEach(name -> inherited.put(name, system.getProperty(name, "")));
        if (surefireCommand(system).contains("surefire")) {
            inherited.put(SUREFIRE_COMMAND, surefireCommand(system));
        }
        return inherited;
    }

    /** Returns the main class and the arguments of the JVM that Surefire has started, which is this one or its parent. */
    public static String surefireCommand(Properties system) {
        return system.getProperty(SUREFIRE_COMMAND, system.getProperty("sun.java.command", ""));
    }

    /** Returns the launcher's arguments that start this class. */
    public static List<String> mainClass(Class<?> main) {
        var module = main.getModule();
        return module.isNamed() ? List.of("-m", module.getName() + "/" + main.getName()) : List.of(main.getName());
    }

    /** Returns the text of an argument file for the launcher, which has no length limit. */
    public static String file(List<String> arguments) {
        return arguments.stream().map(argument -> "\"" + argument.replace("\\", "\\\\").replace("\"", "\\\"")
                .replace("\n", "\\n").replace("\r", "\\r") + "\"").collect(Collectors.joining("\n", "", "\n"));
    }
}
