package dev.detsim.tests.generated.model;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An atomic action of a thread. Any rule whose guard holds may execute, and the thread is blocked while none does.
 *
 * @param preemptionNeeds the freedom that a preemption just before this step needs
 */
record Step(List<Rule> rules, Freedom preemptionNeeds) {
    record Rule(Freedom needs, Predicate<State> guard, Consumer<State> effect) {
    }

    static Step always(Consumer<State> effect) {
        return when(_ -> true, effect);
    }

    static Step when(Predicate<State> guard, Consumer<State> effect) {
        return new Step(List.of(), Freedom.NONE).or(Freedom.NONE, guard, effect);
    }

    Step or(Freedom needs, Predicate<State> guard, Consumer<State> effect) {
        return new Step(Stream.concat(rules.stream(), Stream.of(new Rule(needs, guard, effect))).toList(),
                preemptionNeeds);
    }

    Step preemptedOnlyWith(Freedom needs) {
        return new Step(rules, needs);
    }
}
