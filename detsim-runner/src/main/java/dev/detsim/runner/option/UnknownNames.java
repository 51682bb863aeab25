package dev.detsim.runner.option;

import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.launch.OptionNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds names that look like knobs and are none, are read elsewhere, or say something else than another spelling: they would otherwise be
 * ignored in silence.
 */
final class UnknownNames {
    /** Read by the agent and by integrations, as properties of the JVM. */
    private static final Set<String> PROPERTIES =
            Set.of("detsim.share", "detsim.memory", "detsim.natives", "detsim.postgres", "detsim.servers");
    /** Read by the agent and by start scripts, in the environment. */
    private static final Set<String> VARIABLES = Set.of("DETSIM_AGENT_CACHE", "DETSIM_AGENT_DEBUG",
            "DETSIM_AGENT_STATICS", "DETSIM_AGENT_POINTS", "DETSIM_JAVA_HOME", "DETSIM_POSTGRES", "DETSIM_SERVERS");
    private static final Pattern LIKE_A_KNOB = Pattern.compile("(?i)[^a-z]*detsim([._-].*)?");
    private static final String UNKNOWN = "[%s] is not a detsim option and is ignored: %s";
    private static final String NO_PROPERTY =
            "[%s] is ignored here, because the agent reads it at JVM startup: set it as a system property, as in -D%s=%s";
    private static final String NO_VARIABLE =
            "[%s] is ignored here, because it is read before the tests start: set it as an environment variable, as in %s=%s";

    private static final String TWICE =
            "[%s] is [%s], and [%s] is [%s]: both name the same option, and detsim uses the first; remove one of them";

    private UnknownNames() {
    }

    static List<String> warnings(KnobSource source) {
        return Stream.of(
                unknown(source.names(), source.properties(), PROPERTIES, key -> key,
                        name -> source.parameters().apply(name).orElse("")),
                unknown(source.environment().keySet(), source.environment().keySet(), VARIABLES, Knob::variable,
                        source.environment()::get),
                twice(source))
                .flatMap(warnings -> warnings).toList();
    }

    private static Stream<String> twice(KnobSource source) {
        return Stream.of(Knob.values()).flatMap(knob -> knob.keys().stream()).flatMap(key -> Stream.concat(
                twice(source.names(), key, name -> source.parameters().apply(name).orElse("")),
                twice(source.environment().keySet(), Knob.variable(key), source.environment()::get)));
    }

    /** The right spelling counts, or else the first by the alphabet. */
    private static Stream<String> twice(Set<String> names, String right, UnaryOperator<String> values) {
        var given = names.stream().filter(name -> OptionNames.areSame(name, right) && !values.apply(name).isBlank())
                .sorted(Comparator.comparing((String name) -> !name.equals(right)).thenComparing(name -> name))
                .toList();
        return given.stream().skip(1).filter(name -> !values.apply(name).equals(values.apply(given.getFirst())))
                .map(name -> TWICE.formatted(given.getFirst(), EditedText.excerpt(values.apply(given.getFirst())), name,
                        EditedText.excerpt(values.apply(name))));
    }

    /** Those of {@code names}, unless they are among {@code right} where the agent reads them. */
    private static Stream<String> unknown(Set<String> names, Set<String> here, Set<String> right,
            UnaryOperator<String> spelling, Function<String, String> values) {
        return names.stream().filter(name -> !(here.contains(name) && right.contains(name))).sorted()
                .flatMap(name -> misplaced(plain(name), values.apply(name))
                        .or(() -> unknown(plain(name), spelling)).stream());
    }

    /** Without what is left of a byte-order mark and of UTF-16. */
    private static String plain(String name) {
        return name.replace("\0", "").replaceFirst("^[^A-Za-z]+", "");
    }

    private static Optional<String> misplaced(String name, String value) {
        return meant(PROPERTIES, name).map(right -> NO_PROPERTY.formatted(name, right, EditedText.excerpt(value)))
                .or(() -> meant(VARIABLES, name)
                        .map(right -> NO_VARIABLE.formatted(name, right, EditedText.excerpt(value))));
    }

    private static Optional<String> meant(Set<String> known, String name) {
        return known.stream().filter(right -> OptionNames.areSame(name, right)).findFirst();
    }

    private static Optional<String> unknown(String name, UnaryOperator<String> spelling) {
        return Optional.of(name).filter(LIKE_A_KNOB.asMatchPredicate())
                .filter(_ -> !Knob.isMeantBy(name))
                .map(_ -> UNKNOWN.formatted(EditedText.excerpt(name),
                        help(name, spelling)));
    }

    /** A misspelled deprecated name leads to the current name. */
    private static String help(String name, UnaryOperator<String> spelling) {
        var current = new TreeMap<String, String>();
        Stream.concat(PROPERTIES.stream(), VARIABLES.stream()).forEach(other -> current.put(other, other));
        Stream.of(Knob.values()).forEach(
                knob -> knob.keys().forEach(key -> current.put(spelling.apply(key), spelling.apply(knob.key()))));
        return Spelling.nearest(name, "detsim.", current.keySet()).map(current::get).map("did you mean %s?"::formatted)
                .orElseGet(() -> Stream.of(Knob.values()).map(Knob::key).map(spelling)
                        .collect(Collectors.joining(", ", "the options are ", "")));
    }
}
