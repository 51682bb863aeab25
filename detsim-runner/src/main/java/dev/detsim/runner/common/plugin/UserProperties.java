package dev.detsim.runner.common.plugin;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.secret.Secrets;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties that the user gave to the build tool, and that a reproduce command repeats. The values of secrets are dropped when the
 * properties are collected, so an instance can be printed and stored.
 *
 * @param arguments each as {@code -Dname=value}, or as {@code -Dname} if the user has to supply the value
 */
public record UserProperties(List<String> arguments) {
    /** The system property in which a build plugin or a replay script passes the {@linkplain #encoded encoded} properties. */
    public static final String PROPERTY = "dev.detsim.launch.properties";
    /** No properties. */
    public static final UserProperties NONE = new UserProperties(List.of());

    /** The options of a sweep. The command sets those that a replay needs, and others would contradict them. */
    private static final String OPTION = "(?i:detsim[._-](?!memory|share|jdk|agent\\.))\\S*";
    private static final Pattern OPTION_IN_VALUE = Pattern.compile("(?<!\\S)-D" + OPTION);
    /** Options, test selections, settings that let a failing build pass, and what tools set themselves. */
    private static final Pattern NOT_REPEATED = Pattern.compile(OPTION
            + "|test|it\\.test|\\w+\\.failIfNoSpecifiedTests|maven\\.test\\.failure\\.ignore|testFailureIgnore"
            + "|session\\.(root|top)Directory|(dev\\.detsim|idea)\\..*|maven\\.ext\\.class\\.path|org\\.gradle\\.(?!project\\.|java\\.).*");
    /** The system properties that Gradle adds to the user's own, in the daemon and in test JVMs. */
    private static final Pattern SET_BY_GRADLE =
            Pattern.compile("file\\.encoding|user\\.(country|language|variant)|java\\.io\\.tmpdir");

    /** Collects the properties that were given with a flag, which is {@code -D} or {@code -P}. */
    public static UserProperties of(String flag, Map<String, String> given) {
        return new UserProperties(new TreeMap<>(given).entrySet().stream()
                .filter(entry -> !NOT_REPEATED.matcher(entry.getKey()).matches())
                .map(entry -> flag + assignment(entry.getKey(), entry.getValue())).toList());
    }

    /** Collects the project properties and the system properties of a Gradle build. */
    public static UserProperties ofGradle(Map<String, String> project, Map<String, String> system) {
        return new UserProperties(of("-P", project).and(of("-D", system)).arguments.stream()
                .filter(argument -> !SET_BY_GRADLE.matcher(argument.substring(2).split("=", 2)[0]).matches()).toList());
    }

    /** Returns a system property whose value the build tool has not revealed. */
    public static UserProperties unknown(String name) {
        return NOT_REPEATED.matcher(name).matches() ? NONE : new UserProperties(List.of("-D" + name));
    }

    private static String assignment(String name, String value) {
        return !OptionLookup.hasPrefix(name) && Secrets.mayHoldSecret(name, value) ? name
                : name + "=" + (name.equals("argLine") ? OPTION_IN_VALUE.matcher(value).replaceAll("") : value);
    }

    /** Returns a copy without the values that are known as secrets by now. A build plugin does not know those of the program's files. */
    public UserProperties withoutSecrets() {
        return new UserProperties(arguments.stream().map(argument -> {
            String[] parts = argument.substring(2).split("=", 2);
            return parts.length == 1 ? argument : argument.substring(0, 2) + assignment(parts[0], parts[1]);
        }).toList());
    }

    /** Returns these properties followed by the others, without duplicates. */
    public UserProperties and(UserProperties others) {
        return new UserProperties(Stream.concat(arguments.stream(), others.arguments.stream()).distinct().toList());
    }

    /** Returns the arguments that have a value, without quotes. */
    public Stream<String> printable() {
        return arguments.stream().filter(argument -> argument.contains("="));
    }

    /** Returns the sentence that names the properties to supply; empty if there are none. */
    public Optional<String> advice() {
        var omitted = arguments.stream().filter(argument -> !argument.contains("="))
                .map(argument -> Shell.word(argument + "=VALUE")).collect(Collectors.joining(" "));
        return omitted.isEmpty() ? Optional.empty()
                : Optional.of("Add " + omitted + " to this command. It omits values that may be secrets.");
    }

    /** Returns a text that no build tool interpolates or splits. It is never empty, because Maven drops empty values. */
    public String encoded() {
        return arguments.stream().map(argument -> URLEncoder.encode(argument, StandardCharsets.UTF_8))
                .collect(Collectors.joining(",", "", ","));
    }

    /** Reads the result of {@link #encoded}. */
    public static UserProperties decode(String text) {
        return new UserProperties(Stream.of(text.split(",", -1)).filter(word -> !word.isEmpty())
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8)).toList());
    }
}
