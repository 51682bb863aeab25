package dev.detsim.maven;

import dev.detsim.runner.launch.Jacoco;
import dev.detsim.runner.launch.JvmArguments;
import dev.detsim.runner.launch.JvmTuning;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options of the JVM that runs the tests. */
final class ArgLine {
    /** What Surefire replaces late, by properties that other plugins have set. */
    private static final Pattern LATE = Pattern.compile("@\\{([^}]+)}");
    /** The option for a Java agent, without the quotes around it. */
    private static final Pattern AGENT =
            Pattern.compile("(?<=\")-javaagent:[^\"]*|(?<=')-javaagent:[^']*|-javaagent:\\S+");

    /** A JaCoCo agent before version 0.8.7, which fails on JUnit 6 or ends the JVM. */
    private static final Pattern OLD_JACOCO =
            Pattern.compile("(?<=-javaagent:)[^=]*org\\.jacoco\\.agent-0\\.([0-7]\\.[\\d.]+|8\\.[0-6])-runtime\\.jar");

    private ArgLine() {
    }

    /** Those of the project, as they are when its tests begin, behind the agent if they do not name it themselves. */
    static String of(String agent, String own, Properties project, Properties user) {
        var late = LATE.matcher(own).replaceAll(found -> Matcher.quoteReplacement(
                project.getProperty(found.group(1), user.getProperty(found.group(1), ""))));
        var spared =
                AGENT.matcher(late).replaceAll(found -> Matcher.quoteReplacement(Jacoco.withExclusions(found.group())));
        return spared.contains("detsim-agent") ? spared : ("\"-javaagent:" + agent + "\" " + spared).strip();
    }

    /** Returns whether these options start a JaCoCo agent that cannot read the class files of Java 17. */
    static boolean hasOldJacoco(String options) {
        return AGENT.matcher(options).results().anyMatch(agent -> OLD_JACOCO.matcher(agent.group()).find());
    }

    /** Replaces the jar of such an agent, and keeps the agent's options. */
    static String withJacoco(String options, String jar) {
        return AGENT.matcher(options).replaceAll(agent -> Matcher.quoteReplacement(
                OLD_JACOCO.matcher(agent.group()).replaceFirst(Matcher.quoteReplacement(jar))));
    }

    /** Puts a collector and a compiler before these options, unless they or the environment choose one. */
    static String tuned(String options, Properties user, Map<String, String> environment) {
        var given = new StringJoiner(" ").add(options);
        JvmArguments.VARIABLES.forEach(name -> given.add(environment.getOrDefault(name, "")));
        var tuning = JvmTuning.options(given.toString(), JvmTuning.isShort(name -> user.getProperty(name, "")));
        return (String.join(" ", tuning) + " " + options).strip();
    }
}
