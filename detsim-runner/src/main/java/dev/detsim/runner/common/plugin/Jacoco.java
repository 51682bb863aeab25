package dev.detsim.runner.common.plugin;

import java.util.regex.Pattern;

/** Keeps JaCoCo's agent away from classes that are compiled for JDK 25. Before version 0.8.14, it prints a stack trace for each. */
public final class Jacoco {
    private static final Pattern AGENT = Pattern.compile("(?s)(-javaagent:[^=]*jacoco[^=/\\\\]*\\.jar)(?:=(.*))?");
    /** Of several such options, JaCoCo takes the last. */
    private static final Pattern LAST_EXCLUDES = Pattern.compile("(?s)(?:.*,)?excludes=");
    /** The classes of detsim, and those of the JDK that its platform class loader defines. */
    private static final String EXCLUDED = "dev.detsim.*:java.*:javax.*:jdk.*:sun.*:com.sun.*";

    private Jacoco() {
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
