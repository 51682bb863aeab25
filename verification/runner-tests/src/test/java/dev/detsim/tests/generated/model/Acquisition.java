package dev.detsim.tests.generated.model;

import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * The semantics of an operation that waits until it can take something, in its blocking, interruptible and timed forms.
 *
 * @param take     changes the state, and returns the call's result
 * @param mayBarge whether a new caller may overtake the waiting threads
 */
record Acquisition(Order order, Predicate<State> isAvailable, ToIntFunction<State> take, Predicate<State> mayBarge) {
    /** Which of several waiting threads continues. */
    enum Order {
        FIFO, UNSPECIFIED,
        /** All do. Such a call, like {@code join}, also ignores an interrupt if it need not wait. */
        ALL
    }

    /** Returns a wait for an event that stays true. */
    static Acquisition ofEvent(Predicate<State> hasHappened, ToIntFunction<State> result) {
        return new Acquisition(Order.ALL, hasHappened, result, _ -> true);
    }

    /** Returns an acquisition of a lock or permit. */
    static Acquisition queued(Predicate<State> isAvailable, Consumer<State> take, Predicate<State> mayBarge) {
        return new Acquisition(Order.FIFO, isAvailable, s -> {
            take.accept(s);
            return 1;
        }, mayBarge);
    }

    Code attempt(String expression) {
        return Code.number(expression, s -> isAvailable.test(s) ? take.applyAsInt(s) : 0);
    }

    Code blocking(String statement) {
        return code(statement, _ -> false, false);
    }

    Code interruptible(String statement) {
        return code(statement, s -> s.is(Slot.INTERRUPTED), false);
    }

    Code timed(String statement) {
        return code(statement, s -> s.is(Slot.INTERRUPTED), true);
    }

    private Code code(String statement, Predicate<State> isInterrupted, boolean isTimed) {
        Consumer<State> succeeds = s -> s.leave(Slot.ENTRANTS).returns(take.applyAsInt(s));
        Consumer<State> givesUp = s -> s.leave(Slot.ENTRANTS).returns(0);
        Consumer<State> fails = s -> s.leave(Slot.ENTRANTS).throwsInterrupted();
        var mayTake = isAvailable.and(s -> order != Order.FIFO || s.head(Slot.ENTRANTS) == s.thread);
        var isAmbiguous = isInterrupted.or(s -> order == Order.UNSPECIFIED && s.size(Slot.ENTRANTS) > 1);
        return Code.call(statement, Step.always(s -> begin(s, isInterrupted.test(s))),
                Step.when(mayTake.and(isAmbiguous.negate()), succeeds)
                        .or(Freedom.NONE, isInterrupted.and(mayTake.negate()), fails)
                        .or(Freedom.TIMEOUT, s -> isTimed && !mayTake.or(isInterrupted).test(s), givesUp)
                        .or(Freedom.UNSPECIFIED, mayTake, succeeds).or(Freedom.UNSPECIFIED, isInterrupted, fails)
                        .or(Freedom.UNSPECIFIED, s -> isTimed && mayTake.or(isInterrupted).test(s), givesUp));
    }

    private void begin(State s, boolean isInterrupted) {
        if (isAvailable.test(s) && mayBarge.test(s) && (!isInterrupted || order == Order.ALL)) {
            s.returns(take.applyAsInt(s)).skip(1);
        } else if (isInterrupted) {
            s.throwsInterrupted().skip(1);
        } else {
            (order == Order.ALL ? s : s.enqueue(Slot.ENTRANTS)).set(Slot.WAITING, 1);
        }
    }
}
