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

    /** Puts a collector and a compiler before these options, unless they or the environment choose one. */
    static String tuned(String options, Properties user, Map<String, String> environment) {
        var given = new StringJoiner(" ").add(options);
        JvmArguments.VARIABLES.forEach(name -> given.add(environment.getOrDefault(name, "")));
        var tuning = JvmTuning.options(given.toString(), JvmTuning.isShort(name -> user.getProperty(name, "")));
        return (String.join(" ", tuning) + " " + options).strip();
    }
}
