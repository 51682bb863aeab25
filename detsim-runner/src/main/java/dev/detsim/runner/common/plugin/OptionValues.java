package dev.detsim.runner.common.plugin;

import dev.detsim.agent.option.OptionLookup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The unparsed options of several sources, for the build plugins and the test engine. They cannot use the option parser because it needs
 * JDK 25. That parser validates the values later.
 *
 * @param sources properties or environment variables, in the order of their precedence
 */
public record OptionValues(List<Map<String, String>> sources) {
    /** Returns the entries of properties or of a build tool's map as texts. */
    public static Map<String, String> texts(Map<?, ?> values) {
        var texts = new HashMap<String, String>();
        values.forEach((name, value) -> texts.put(String.valueOf(name), value == null ? "" : value.toString()));
        return texts;
    }

    /** Returns the value of an option under any spelling of its key. An empty value counts as none. */
    public Optional<String> get(String key) {
        return sources.stream().flatMap(source -> Stream.ofNullable(OptionLookup.find(source, key))).findFirst();
    }

    /** Returns whether a Boolean option is true. */
    public boolean isOn(String key) {
        return get(key).filter(OptionLookup::isTrue).isPresent();
    }

    /** Returns whether all tests must run in one JVM, to share a time budget or the search of error handling. */
    public boolean needsOneJvm() {
        return get("detsim.budget").isPresent() || get("detsim.hunt").isPresent() || searchesErrorHandling();
    }

    /** Returns whether an option may ask for plain tests in a simulation. */
    public boolean simulatesPlainTests() {
        return get("detsim.all").isPresent() || get("detsim.hunt").isPresent() || searchesErrorHandling();
    }

    private boolean searchesErrorHandling() {
        return get("detsim.enumerate").filter(searches -> searches.contains("error-handling")).isPresent();
    }
}
