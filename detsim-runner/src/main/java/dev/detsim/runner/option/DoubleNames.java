package dev.detsim.runner.option;

import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.names.OptionNames;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds options that have different values under two spellings of their name. */
final class DoubleNames {
    private DoubleNames() {
    }

    static List<String> warnings(KnobSource source) {
        return Stream.of(Knob.values()).flatMap(knob -> Stream.concat(
                twice(source.names(), knob.key(), name -> source.parameters().apply(name).orElse("")),
                twice(source.environment().keySet(), knob.variable(),
                        name -> source.environment().getOrDefault(name, ""))))
                .toList();
    }

    /** The documented spelling counts, or else the first in alphabetical order. */
    private static Stream<String> twice(Set<String> names, String right, UnaryOperator<String> values) {
        var given = names.stream().filter(name -> OptionNames.areSame(name, right) && !values.apply(name).isBlank())
                .sorted(Comparator.comparing((String name) -> !name.equals(right)).thenComparing(name -> name))
                .toList();
        return given.stream().skip(1).filter(name -> !values.apply(name).equals(values.apply(given.getFirst())))
                .map(name -> "[%s] is [%s], and [%s] is [%s]: both name the same option, and detsim uses the first; remove one of them"
                        .formatted(given.getFirst(), EditedText.excerpt(values.apply(given.getFirst())), name,
                                EditedText.excerpt(values.apply(name))));
    }
}
