package dev.detsim.workload;

import dev.detsim.check.DeterministicModel;
import dev.detsim.check.DeterministicModel.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A plain object as a sequential specification. It cannot be copied, so a state is a list of calls. A step repeats them on a new object, unless
 * it continues the previous step.
 */
final class ObjectModel<T> implements DeterministicModel<ObjectModel.State, String, Object> {
    private final Supplier<? extends T> factory;
    private final Map<String, Function<T, Object>> calls;
    private final Merging merging;
    /** The object of the previous step. Null if states contain their objects, which then must not change. */
    private @Nullable Latest<T> latest;

    /** Which sequences of calls lead to the same state. */
    private enum Merging {
        NONE,
        EQUAL_OBJECTS,
        EQUAL_TEXTS
    }

    private record Latest<T>(List<String> calls, T model) {
    }

    /** The calls so far. Two states are equal if their {@code identity} is. */
    record State(List<String> calls, Object identity) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof State state && identity.equals(state.identity);
        }

        @Override
        public int hashCode() {
            return identity.hashCode();
        }
    }

    /** The results that are not objects. */
    private record Special(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    /** The result of a call that has thrown an exception of the class with this name. */
    record Thrown(String type) {
        @Override
        public String toString() {
            return "throws " + type;
        }
    }

    ObjectModel(Supplier<? extends T> factory) {
        this(factory, new TreeMap<>(), Merging.NONE);
    }

    private ObjectModel(Supplier<? extends T> factory, Map<String, Function<T, Object>> calls, Merging merging) {
        this.factory = factory;
        this.calls = calls;
        this.merging = merging;
    }

    /**
     * Returns a model for which equal objects that print alike are in the same state. Its searches are much shorter, but such objects may
     * still behave differently. It can therefore shorten an explanation, but must not decide a verdict.
     */
    ObjectModel<T> merging() {
        return new ObjectModel<>(factory, calls, Merging.EQUAL_OBJECTS);
    }

    /** Returns a model for which all objects that print alike are in the same state. A search may miss an order with it, but one that it finds is valid. */
    ObjectModel<T> mergingByText() {
        return new ObjectModel<>(factory, calls, Merging.EQUAL_TEXTS);
    }

    /** Gives a call its text in the history, and returns a function that yields its comparable result. */
    Function<T, Object> define(String text, Methods.Operation0<T> call) {
        return calls.computeIfAbsent(text, key -> target -> resultOf(call, target));
    }

    private static <T> Object resultOf(Methods.Operation0<T> call, T target) {
        try {
            var result = call.call(target);
            return result == null ? new Special("null") : Values.comparable(result);
        } catch (Exception e) {
            FailedAssertions.throwFrom(e);
            return new Thrown(e.getClass().getName());
        }
    }

    @Override
    public State initial() {
        return state(List.of(), factory.get());
    }

    @Override
    public Answer<State, Object> apply(State state, String call) {
        T model = latest != null && latest.calls.equals(state.calls) ? latest.model : replay(state);
        latest = null;
        Object result = perform(call, model);
        var performed = new ArrayList<>(state.calls);
        performed.add(call);
        return new Answer<>(state(performed, model), result);
    }

    private T replay(State state) {
        T model = factory.get();
        state.calls.forEach(earlier -> perform(earlier, model));
        return model;
    }

    private State state(List<String> performed, T model) {
        latest = merging == Merging.EQUAL_OBJECTS ? null : new Latest<>(performed, model);
        return new State(performed, switch (merging) {
            case NONE -> performed;
            case EQUAL_OBJECTS -> Values.hasEquals(model.getClass()) ? List.of(model, model.toString()) : performed;
            case EQUAL_TEXTS -> String.valueOf(model.toString());
        });
    }

    private Object perform(String call, T model) {
        return Objects.requireNonNull(calls.get(call)).apply(model);
    }
}
