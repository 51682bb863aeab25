package dev.detsim.maven;

import dev.detsim.runner.common.plugin.Jacoco;
import dev.detsim.runner.common.plugin.JvmOptions;
import dev.detsim.runner.common.plugin.JvmTuning;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.jvm.launch.JvmArguments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.surefire.shared.utils.cli.CommandLineUtils;

/** The options of the JVM that runs the tests. */
final class ArgLine {
    /** What Surefire replaces late, by properties that other plugins have set. */
    private static final Pattern LATE = Pattern.compile("@\\{([^}]+)}");
    /** The option for a Java agent, without the quotes around it. */
    private static final Pattern AGENT =
            Pattern.compile("(?<=\")-javaagent:[^\"]*|(?<=')-javaagent:[^']*|-javaagent:\\S+");

    /** The jar of a JaCoCo agent in a Maven repository, and its version. */
    private static final Pattern JACOCO =
            Pattern.compile("(?<=-javaagent:)[^=]*org\\.jacoco\\.agent-(\\d[\\d.]*)-runtime\\.jar");

    private ArgLine() {
    }

    /** Those of the project, as they are when its tests begin, behind the agent if they do not name it themselves. */
    static String of(String agent, String own, Properties project, Properties user) {
        var late = LATE.matcher(own).replaceAll(found -> Matcher.quoteReplacement(
                project.getProperty(found.group(1), user.getProperty(found.group(1), ""))));
        var spared =
                AGENT.matcher(late).replaceAll(found -> Matcher.quoteReplacement(Jacoco.withExclusions(found.group())));
        return spared.contains("detsim-agent") ? spared : (option(agent) + " " + spared).strip();
    }

    /** Removes the agent that {@link #of} has added. */
    static String withoutAgent(String agent, String options) {
        return options.replace(option(agent), "").strip();
    }

    private static String option(String agent) {
        return "\"-javaagent:" + agent + "\"";
    }

    /** Returns the jars of the JaCoCo agents that these options start, each with its version. */
    static Map<String, String> jacocoAgents(String options) {
        var agents = new TreeMap<String, String>();
        AGENT.matcher(options).results().flatMap(agent -> JACOCO.matcher(agent.group()).results())
                .forEach(jar -> agents.put(jar.group(), jar.group(1)));
        return agents;
    }

    /** Returns the options, without quotes, that the JDK of the simulation rejects. */
    static List<String> rejected(String options) {
        return split(options).filter(JvmOptions::isRejected).toList();
    }

    /** Returns the system properties that these options set. */
    static Map<String, String> properties(String options) {
        var properties = new TreeMap<String, String>();
        split(options).filter(option -> option.startsWith("-D"))
                .map(option -> option.substring(2).split("=", 2))
                .forEach(pair -> properties.put(pair[0], pair.length == 2 ? pair[1] : ""));
        return properties;
    }

    /** Returns options with which the JDK of the simulation starts. */
    static String accepted(String options) {
        String kept = rejected(options).isEmpty() ? options
                : split(options).filter(option -> !JvmOptions.isRejected(option))
                        .map(option -> option.matches("[^ '\"]+") ? option
                                : option.contains("\"") ? "'" + option + "'" : '"' + option + '"')
                        .collect(Collectors.joining(" "));
        return (kept.contains("-XX:") ? JvmOptions.IGNORE_UNKNOWN + " " + kept : kept).strip();
    }

    /** Splits options as Surefire does. */
    static Stream<String> split(String options) {
        try {
            return Stream.of(CommandLineUtils.translateCommandline(options.replaceAll("\\s", " ")));
        } catch (Exception e) {
            throw new IllegalArgumentException(
                    "argLine [%s]: expected a closing quote for each opening one; correct it".formatted(options), e);
        }
    }

    /** Puts a collector and a compiler before these options, unless they or the environment choose one. */
    static String tuned(String options, Properties user, Map<String, String> environment,
            Optional<Boolean> isCheaperWithC1) {
        var given = new StringJoiner(" ").add(options);
        JvmArguments.VARIABLES.forEach(name -> given.add(environment.getOrDefault(name, "")));
        var tuning = JvmTuning.ofSuite(given.toString(),
                new OptionValues(List.of(OptionValues.texts(user), environment)), isCheaperWithC1);
        return (String.join(" ", tuning) + " " + options).strip();
    }
}
