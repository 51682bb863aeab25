package dev.detsim.runner.option;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.NameCheck;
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
        return setting(knob, knob.key(), parametersOf(knob)).or(() -> setting(knob, knob.variable(), environment));
    }

    /** Returns the values of an option's spellings among the parameters. A framework may know a parameter that it cannot list. */
    Map<String, String> parametersOf(Knob knob) {
        return Stream.concat(Stream.of(knob.key()), OptionLookup.spellings(names, knob.key()).stream()).distinct()
                .collect(Collectors.toMap(name -> name, name -> parameters.apply(name).orElse("")));
    }

    /** Returns a message for each name that is misspelled or misplaced. */
    List<String> nameErrors() {
        return NameCheck.errors(
                names.stream().collect(Collectors.toMap(name -> name, name -> parameters.apply(name).orElse(""))),
                properties, environment);
    }

    private static Optional<Setting> setting(Knob knob, String name, Map<String, String> source) {
        return Optional.ofNullable(OptionLookup.find(source, name))
                .map(text -> new Setting(knob, Form.of(knob).meant(text), name));
    }
}
