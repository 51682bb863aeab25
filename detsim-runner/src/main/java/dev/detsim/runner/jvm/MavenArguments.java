package dev.detsim.runner.jvm;

import dev.detsim.runner.common.plugin.UserProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maven's command line, as a test JVM sees it. Maven's script joins the arguments with spaces and without quotes. Surefire also passes each
 * property as a system property, and that value shows where the argument ends.
 *
 * @param options the options that select the project, its profiles and its settings
 * @param others  the remaining words, which include the goals
 */
record MavenArguments(List<String> options, UserProperties properties, List<String> others) {
    private static final Pattern ARGUMENT = Pattern.compile("(?:-D\\s*|--define[\\s=]+)(?<name>[^\\s=]+)(?<equals>=)?"
            + "|(?<option>(?:-P|-g?s|--activate-profiles|--(?:global-)?settings|(?:-f|--file)(?=[\\s=]))[\\s=]*\\S+)|\\S+");
    /** A value that certainly has one word, because an option, a common phase or nothing follows. */
    private static final Pattern ONE_WORD =
            Pattern.compile("\\S*+(?=(?: (?:clean|test|package|verify|install))*(?: -|\\s*$))");

    static MavenArguments parse(String line, Properties system) {
        var options = new ArrayList<String>();
        var others = new ArrayList<String>();
        var values = new TreeMap<String, Optional<String>>();
        var argument = ARGUMENT.matcher(line);
        for (int position = 0; argument.find(position);) {
            position = argument.end();
            var name = argument.group("name");
            if (name == null) {
                (argument.group("option") == null ? others : options)
                        .addAll(List.of(argument.group().split("\\s+", -1)));
            } else if (argument.group("equals") == null) {
                values.put(name, Optional.of("true"));
            } else {
                var value = value(name, line.substring(position), system);
                values.put(name, value);
                position += value.orElse("").length();
            }
        }
        return new MavenArguments(options, collect(values), others);
    }

    /** The system property may be missing or differ, if the POM or a test has set it. */
    private static Optional<String> value(String name, String rest, Properties system) {
        var word = ONE_WORD.matcher(rest);
        return Optional.ofNullable(system.getProperty(name)).filter(value -> (rest + " ").startsWith(value + " "))
                .or(() -> word.lookingAt() ? Optional.of(word.group()) : Optional.empty());
    }

    private static UserProperties collect(Map<String, Optional<String>> values) {
        return values.entrySet().stream()
                .map(entry -> entry.getValue().map(value -> UserProperties.of("-D", Map.of(entry.getKey(), value)))
                        .orElseGet(() -> UserProperties.unknown(entry.getKey())))
                .reduce(UserProperties.NONE, UserProperties::and);
    }

    /** Returns the goals that run one of these tests again. Only a phase applies the configuration of the POM's executions. */
    Stream<String> goals(boolean isFailsafe) {
        if (!isFailsafe) {
            return find(".*surefire.*:test(@.*)?").map(goal -> Stream.of("test-compile", goal))
                    .orElseGet(() -> Stream.of("test"));
        }
        return find(".*failsafe.*:integration-test(@.*)?")
                .map(goal -> Stream.of(find("package").orElse("test-compile"), goal,
                        goal.replace(":integration-test", ":verify")))
                .orElseGet(() -> Stream.of("verify"));
    }

    /** Returns whether the goals include the phase or the goal in which Failsafe runs. */
    boolean reachesIntegrationTests() {
        return find("(.*:|post-)?integration-test(@.*)?|verify|install|deploy").isPresent();
    }

    /** Returns whether Maven was given a POM, and so may have been started outside the project. */
    boolean namesPom() {
        return options.stream().anyMatch(option -> option.matches("(-f|--file)(=.*)?"));
    }

    private Optional<String> find(String pattern) {
        return others.stream().filter(word -> word.matches(pattern)).findFirst();
    }
}
