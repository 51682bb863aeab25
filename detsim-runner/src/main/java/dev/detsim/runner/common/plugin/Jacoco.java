package dev.detsim.runner.common.plugin;

import java.util.regex.Pattern;

/** Adapts the options of JaCoCo's agent. Before version 0.8.14, it prints a stack trace for each class that is compiled for JDK 25. */
public final class Jacoco {
    private static final Pattern AGENT = Pattern.compile("(?s)(-javaagent:[^=]*jacoco[^=/\\\\]*\\.jar)(?:=(.*))?");
    /** Of several such options, JaCoCo takes the last. */
    private static final Pattern LAST_EXCLUDES = Pattern.compile("(?s)(?:.*,)?excludes=");
    private static final Pattern OTHER_OUTPUT = Pattern.compile("(?i)(^|,)(append=(?!true)|output=(?!file)|jmx=true)");
    /** The classes of detsim, and those of the JDK that its platform class loader defines. */
    private static final String EXCLUDED = "dev.detsim.*:java.*:javax.*:jdk.*:sun.*:com.sun.*";

    private Jacoco() {
    }

    /** Returns whether a JVM argument is JaCoCo's agent, and only appends its data to a file. A daemon can then do so after each build. */
    public static boolean appendsToFile(String argument) {
        var agent = AGENT.matcher(argument);
        return agent.matches() && (agent.group(2) == null || !OTHER_OUTPUT.matcher(agent.group(2)).find());
    }

    /** Returns an argument for a daemon, which must not write again when it ends. The argument must have its {@link #withExclusions exclusions}. */
    public static String forDaemon(String argument) {
        return appendsToFile(argument) ? argument + ",dumponexit=false" : argument;
    }

    /** Returns a JVM argument unchanged, unless it is JaCoCo's agent. That gets more exclusions, and keeps its own options. */
    public static String withExclusions(String argument) {
        var agent = AGENT.matcher(argument);
        if (!agent.matches() || argument.contains(EXCLUDED)) {
            return argument;
        }
        var options = agent.group(2) == null ? "" : agent.group(2);
        var excludes = LAST_EXCLUDES.matcher(options);
        return agent.group(1) + "=" + (excludes.lookingAt()
                ? excludes.group() + EXCLUDED + ":" + options.substring(excludes.end())
                : "excludes=" + EXCLUDED + (options.isEmpty() ? "" : "," + options));
    }
}
