package dev.detsim.runner.common.plugin;

import dev.detsim.agent.option.OptionLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rejects names that look like options but would have no effect. It is compiled for Java 17, because a misspelled option can be the reason
 * why no JVM for simulations starts.
 */
public final class NameCheck {
    /** The system properties that the agent and the server modules read. */
    private static final Set<String> PROPERTIES =
            Set.of("detsim.share", "detsim.memory", "detsim.natives", "detsim.postgres", "detsim.servers");
    /** The environment variables that the agent and the server modules read. */
    private static final Set<String> VARIABLES = Set.of("DETSIM_AGENT_CACHE", "DETSIM_AGENT_DEBUG",
            "DETSIM_AGENT_STATICS", "DETSIM_AGENT_POINTS", "DETSIM_POSTGRES", "DETSIM_SERVERS");
    /** The names by which builds find detsim itself, the JDK of a start script, and the variables that Kubernetes sets for a service called detsim. */
    private static final Pattern OF_THE_BUILD = Pattern.compile("(?i:detsim([._-](version|repository|home))?)"
            + "|DETSIM_JAVA_HOME|DETSIM_(\\w+_)?(SERVICE_HOST|PORT(_\\w+)?)");
    /** Also matches the prefix with two adjacent letters swapped. */
    private static final Pattern PREFIX = Pattern.compile("(?is)(detsim|edtsim|dtesim|destim|detism|detsmi)([._-].*)?");
    private static final int MOST_QUOTED = 500;

    private NameCheck() {
    }

    /**
     * Returns a message for each name that is misspelled, or set in a place where detsim does not read it.
     *
     * @param parameters the configuration parameters and the system properties
     * @param properties the names of the system properties
     */
    public static List<String> errors(Map<String, String> parameters, Set<String> properties,
            Map<String, String> environment) {
        var errors = new ArrayList<String>();
        new TreeMap<>(parameters).forEach((name, value) -> {
            if (!(properties.contains(name) && (same(PROPERTIES, name).isPresent() || isOfBuild(name)))) {
                error(name, value, UnaryOperator.identity()).ifPresent(errors::add);
            }
        });
        new TreeMap<>(environment).forEach((name, value) -> {
            if (same(VARIABLES, name).isEmpty() && !isOfBuild(name)) {
                error(name, value, OptionLookup::variable).ifPresent(errors::add);
            }
        });
        return errors;
    }

    private static boolean isOfBuild(String name) {
        return OF_THE_BUILD.matcher(name).matches();
    }

    private static Optional<String> error(String typed, String value, UnaryOperator<String> spelling) {
        var name = withoutEncodingMarks(typed);
        if (!PREFIX.matcher(name).matches() || Knob.isMeantBy(name)) {
            return Optional.empty();
        }
        return same(PROPERTIES, name)
                .map(right -> "[%s] has no effect here, because it is read at JVM startup: set it as a system property, as in -D%s=%s"
                        .formatted(name, right, excerpt(value)))
                .or(() -> same(VARIABLES, name)
                        .map(right -> "[%s] has no effect here, because it is read before the tests start: set it as an environment variable, as in %s=%s"
                                .formatted(name, right, excerpt(value))))
                .or(() -> suggestion(name, spelling).map("did you mean %s?"::formatted)
                        .or(() -> Optional.of(allOptions(spelling))
                                .filter(all -> name.toLowerCase(Locale.ROOT).startsWith("detsim")))
                        .map(help -> "[%s] is not a detsim option: %s".formatted(excerpt(name), help)));
    }

    /** JUnit reads a properties file as Latin-1, which keeps a byte-order mark and the zero bytes of UTF-16. */
    private static String withoutEncodingMarks(String name) {
        return name.replace("\0", "").replaceFirst("^[^\\x00-\\x7F]+", "");
    }

    private static Optional<String> same(Set<String> known, String name) {
        return known.stream().filter(right -> OptionLookup.areSame(name, right)).findFirst();
    }

    /** A former name leads to the current name. */
    private static Optional<String> suggestion(String name, UnaryOperator<String> spelling) {
        var current = new TreeMap<String, String>();
        Stream.concat(PROPERTIES.stream(), VARIABLES.stream()).forEach(other -> current.put(other, other));
        Stream.of(Knob.values()).map(Knob::key).map(spelling).forEach(key -> current.put(key, key));
        StoredOptions.RENAMED.forEach((former, key) -> current.put(spelling.apply(former), spelling.apply(key)));
        return Spelling.nearest(name, "detsim.", current.keySet()).map(current::get);
    }

    private static String allOptions(UnaryOperator<String> spelling) {
        return Stream.of(Knob.values()).map(Knob::key).map(spelling)
                .collect(Collectors.joining(", ", "remove it, or use one of ", ""));
    }

    private static String excerpt(String text) {
        return text.length() <= MOST_QUOTED ? text : text.substring(0, MOST_QUOTED) + "…";
    }
}
