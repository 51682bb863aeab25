package dev.detsim.maven;

import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options of the JVM that runs the tests. */
final class ArgLine {
    /** What Surefire replaces late, by properties that other plugins have set. */
    private static final Pattern LATE = Pattern.compile("@\\{([^}]+)}");
    /** The agent of JaCoCo, and what it leaves out already. */
    private static final Pattern JACOCO =
            Pattern.compile("(-javaagent:[^\"'=]*jacoco[^\"'=]*?\\.jar)=?((?:[^\"'\\s]*,)?excludes=)?");
    /** Compiled for Java 25: an older JaCoCo prints a stack trace for each. Nobody wants their coverage. */
    private static final String NOT_COVERED = "dev.detsim.*:java.*:javax.*:jdk.*:sun.*:com.sun.*";

    /** For a single seed, which is over before C2 would pay. What the project says comes later, and so counts. */
    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    private ArgLine() {
    }

    /** Those of the project, as they are when its tests begin, behind the agent if they do not name it themselves. */
    static String of(String agent, String own, Properties project, Properties user) {
        var late = LATE.matcher(own).replaceAll(found -> Matcher.quoteReplacement(
                project.getProperty(found.group(1), user.getProperty(found.group(1), ""))));
        var spared = JACOCO.matcher(late).replaceAll(found -> Matcher.quoteReplacement(spared(found.group(1),
                Optional.ofNullable(found.group(2)))));
        var all = spared.contains("detsim-agent") ? spared : ("\"-javaagent:" + agent + "\" " + spared).strip();
        return user.containsKey("detsim.seed") ? QUICK + " " + all : all;
    }

    private static String spared(String jacoco, Optional<String> excludes) {
        return jacoco + "=" + excludes.map(others -> others + NOT_COVERED + ":")
                .orElse("excludes=" + NOT_COVERED + ",");
    }
}
