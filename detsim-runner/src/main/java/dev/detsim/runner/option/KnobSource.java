package dev.detsim.runner.option;

import dev.detsim.runner.names.NameCheck;
import dev.detsim.runner.names.OptionNames;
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

    /** Returns the setting of an option: a parameter or system property, or else a variable. */
    Optional<Setting> setting(Knob knob) {
        return setting(knob, knob.key(), names, parameters).or(() -> setting(knob, knob.variable(),
                environment.keySet(), name -> Optional.ofNullable(environment.get(name))));
    }

    /** Returns a message for each name that is misspelled or misplaced. */
    List<String> nameErrors() {
        return NameCheck.errors(
                names.stream().collect(Collectors.toMap(name -> name, name -> parameters.apply(name).orElse(""))),
                properties, environment);
    }

    /** The right spelling comes first. */
    private static Optional<Setting> setting(Knob knob, String right, Set<String> names,
            Function<String, Optional<String>> values) {
        var others = names.stream().filter(name -> !name.equals(right) && OptionNames.areSame(name, right)).sorted();
        return Stream.concat(Stream.of(right), others).flatMap(
                name -> values.apply(name).map(String::strip).filter(text -> !text.isEmpty())
                        .map(text -> new Setting(knob, knob.form().meant(text), right)).stream())
                .findFirst();
    }
}
