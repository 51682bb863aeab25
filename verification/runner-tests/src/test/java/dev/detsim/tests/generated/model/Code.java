package dev.detsim.tests.generated.model;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Statements as Java source, and as steps for the interpreter. The source keeps the latest result in {@code r}. */
record Code(String source, List<Step> steps) {
    static final Code EMPTY = text("");

    /** Returns source that has no effect on shared state. */
    static Code text(String source) {
        return new Code(source, List.of());
    }

    static Code statement(String source, Consumer<State> effect) {
        return new Code(source + "; ", List.of(Step.always(effect)));
    }

    static Code number(String expression, ToIntFunction<State> value) {
        return statement("log.add(r = (int) (" + expression + "))", s -> s.returns(value.applyAsInt(s)));
    }

    static Code test(String condition, Predicate<State> value) {
        return number(condition + " ? 1 : 0", s -> value.test(s) ? 1 : 0);
    }

    /** Returns a statement that may block or throw. Its result is 1, unless it assigns another one. */
    static Code call(String statement, Step... steps) {
        return new Code("try { r = 1; %s; } catch (Exception e) { r = code(e); } log.add(r); ".formatted(statement),
                List.of(steps));
    }

    Code then(Code next) {
        return new Code(source + next.source, Stream.concat(steps.stream(), next.steps.stream()).toList());
    }

    /** Appends statements that run if the latest result is 1. */
    Code onSuccess(Code body) {
        // The branch is local, so a preemption before it is the same as one before the next step.
        var branch = Step.always(s -> s.skip(s.get(Slot.RESULT) == 1 ? 0 : body.steps.size()))
                .preemptedOnlyWith(Freedom.UNSPECIFIED);
        return then(new Code("", List.of(branch))).then(body.within("if (r == 1) { %s} "));
    }

    /** Puts the source at each {@code %s} of a template that executes it exactly once. */
    Code within(String template) {
        return new Code(template.replace("%s", source), steps);
    }
}
