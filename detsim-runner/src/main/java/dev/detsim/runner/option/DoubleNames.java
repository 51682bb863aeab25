package dev.detsim.runner.option;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.common.plugin.Knob;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds options that have different values under two spellings of their name. */
final class DoubleNames {
    private DoubleNames() {
    }

    static List<String> warnings(KnobSource source) {
        return Stream.of(Knob.values()).flatMap(knob -> Stream.concat(
                twice(source.parametersOf(knob), knob.key()), twice(source.environment(), knob.variable()))).toList();
    }

    private static Stream<String> twice(Map<String, String> source, String right) {
        UnaryOperator<String> values = name -> source.getOrDefault(name, "");
        var given = OptionLookup.spellings(source.keySet(), right).stream()
                .filter(name -> !values.apply(name).isBlank()).toList();
        return given.stream().skip(1).filter(name -> !values.apply(name).equals(values.apply(given.getFirst())))
                .map(name -> "[%s] is [%s], and [%s] is [%s]: both name the same option, and detsim uses the first; remove one of them"
                        .formatted(given.getFirst(), EditedText.excerpt(values.apply(given.getFirst())), name,
                                EditedText.excerpt(values.apply(name))));
    }
}
