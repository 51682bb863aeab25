package dev.detsim.runner.option;

import dev.detsim.runner.names.NameCheck;
import dev.detsim.runner.names.OptionNames;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The places from which the values of knobs come.
 *
 * @param parameters  looks up a configuration parameter, system properties included
 * @param names       the names of parameters that can be listed
 * @param properties  those among them that are system properties
 * @param environment the environment
 */
public record KnobSource(Function<String, Optional<String>> parameters, Set<String> names, Set<String> properties,
        Map<String, String> environment) {
    /** All names are those of system properties. */
    public KnobSource(Function<String, Optional<String>> parameters, Set<String> names,
            Map<String, String> environment) {
        this(parameters, names, names, environment);
    }

    /**
     * Returns the settings of an option from the place with the highest precedence: system properties, then other parameters, then the
     * environment. There are two if that place has both the current and the deprecated name; the current one is first.
     */
    List<Setting> settings(Knob knob) {
        var given = knob.keys().stream().flatMap(key -> setting(knob, key, names, parameters).stream()).toList();
        var asProperties = given.stream().filter(this::isProperty).toList();
        if (!given.isEmpty()) {
            return asProperties.isEmpty() ? given : asProperties;
        }
        return knob.keys().stream().flatMap(key -> setting(knob, Knob.variable(key), environment.keySet(),
                name -> Optional.ofNullable(environment.get(name))).stream()).toList();
    }

    /** Returns a message for each name that is misspelled or misplaced. */
    List<String> nameErrors() {
        return NameCheck.errors(
                names.stream().collect(Collectors.toMap(name -> name, name -> parameters.apply(name).orElse(""))),
                properties, environment);
    }

    private boolean isProperty(Setting setting) {
        return properties.stream().anyMatch(name -> OptionNames.areSame(name, setting.name()));
    }

    /** The right spelling comes first. */
    private static Optional<Setting> setting(Knob knob, String right, Set<String> names,
            Function<String, Optional<String>> values) {
        var others = names.stream().filter(name -> !name.equals(right) && OptionNames.areSame(name, right)).sorted();
        return Stream.concat(Stream.of(right), others).flatMap(
                name -> values.apply(name).map(KnobSource::decoded).filter(text -> !text.isEmpty())
                        .map(text -> new Setting(knob, knob.form().meant(text), right)).stream())
                .findFirst();
    }

    /** The platform reads files of parameters as Latin-1, though editors write them in UTF-8, and some in UTF-16. */
    static String decoded(String value) {
        var text = value.replace("\0", "").strip();
        try {
            var bytes = StandardCharsets.ISO_8859_1.newEncoder().encode(CharBuffer.wrap(text));
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException isAsItShould) {
            return text;
        }
    }
}
