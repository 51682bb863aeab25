package dev.detsim.maven;

import dev.detsim.runner.launch.JvmArguments;
import dev.detsim.runner.launch.JvmTuning;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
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

    private ArgLine() {
    }

    /** Those of the project, as they are when its tests begin, behind the agent if they do not name it themselves. */
    static String of(String agent, String own, Properties project, Properties user) {
        var late = LATE.matcher(own).replaceAll(found -> Matcher.quoteReplacement(
                project.getProperty(found.group(1), user.getProperty(found.group(1), ""))));
        var spared = JACOCO.matcher(late).replaceAll(found -> Matcher.quoteReplacement(spared(found.group(1),
                Optional.ofNullable(found.group(2)))));
        return spared.contains("detsim-agent") ? spared : ("\"-javaagent:" + agent + "\" " + spared).strip();
    }

    /** Puts a collector and a compiler before these options, unless they or the environment choose one. */
    static String tuned(String options, Properties user, Map<String, String> environment) {
        var given = new StringJoiner(" ").add(options);
        JvmArguments.VARIABLES.forEach(name -> given.add(environment.getOrDefault(name, "")));
        var tuning = JvmTuning.options(given.toString(), JvmTuning.isShort(name -> user.getProperty(name, "")));
        return (String.join(" ", tuning) + " " + options).strip();
    }

    private static String spared(String jacoco, Optional<String> excludes) {
        return jacoco + "=" + excludes.map(others -> others + NOT_COVERED + ":")
                .orElse("excludes=" + NOT_COVERED + ",");
    }
}
