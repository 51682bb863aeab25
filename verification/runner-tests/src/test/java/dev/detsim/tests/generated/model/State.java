package dev.detsim.tests.generated.model;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The state of a program, as seen by the thread that ran last. Threads are numbered from 1, and a queue is a decimal number. */
final class State {
    /** The results of a call that throws an {@code InterruptedException}, and any other exception. */
    static final int INTERRUPTED = 9;
    static final int THROWN = 8;
    /** The value of {@link Slot#WAITING} in a call that spins before it parks. */
    static final int AFTER_SPINNING = 2;
    private static final int SLOTS = Slot.values().length;

    final int thread;
    private final List<List<Step>> code;
    private final int[] values;
    private final String[] logs;

    State(List<List<Step>> code) {
        this.code = code;
        thread = 1;
        values = new int[SLOTS * code.size()];
        logs = Collections.nCopies(code.size(), "").toArray(String[]::new);
        set(Slot.STARTED, 1);
    }

    private State(State other, int thread, int[] values, String[] logs) {
        code = other.code;
        this.thread = thread;
        this.values = values;
        this.logs = logs;
    }

    /** Returns the view of another thread, which writes through. */
    State of(int other) {
        return new State(this, other, values, logs);
    }

    /** Returns the state after the thread has executed a rule. */
    State after(Step.Rule rule) {
        var next = new State(this, thread, values.clone(), logs.clone());
        rule.effect().accept(next.add(Slot.PC, 1));
        return next;
    }

    /** Returns the rules that the thread can execute now. */
    List<Step.Rule> enabled() {
        return !is(Slot.STARTED) || is(Slot.ENDED) ? List.of()
                : nextStep().rules().stream().filter(rule -> rule.guard().test(this))
                        .toList();
    }

    Step nextStep() {
        return code.get(thread - 1).get(get(Slot.PC));
    }

    boolean isRunnable() {
        return enabled().stream()
                .anyMatch(rule -> rule.needs() != Freedom.TIMEOUT && rule.needs() != Freedom.SPURIOUS_WAKEUP);
    }

    @SuppressWarnings("EnumOrdinal")
    private int index(Slot slot) {
        return slot.ordinal() + (slot.compareTo(Slot.PC) < 0 ? 0 : SLOTS * (thread - 1));
    }

    int get(Slot slot) {
        return values[index(slot)];
    }

    boolean is(Slot slot) {
        return get(slot) != 0;
    }

    State set(Slot slot, int value) {
        values[index(slot)] = value;
        return this;
    }

    State add(Slot slot, int amount) {
        return set(slot, get(slot) + amount);
    }

    int getAndSet(Slot slot, int value) {
        int old = get(slot);
        set(slot, value);
        return old;
    }

    /** Ends a call with a result, which becomes part of the outcome. */
    State returns(int result) {
        logs[thread - 1] += result;
        return set(Slot.RESULT, result).set(Slot.WAITING, 0);
    }

    State throwsInterrupted() {
        return set(Slot.INTERRUPTED, 0).returns(INTERRUPTED);
    }

    State skip(int steps) {
        return add(Slot.PC, steps);
    }

    /** Returns the first element of a queue, or 0. */
    int head(Slot queue) {
        return Integer.toString(get(queue)).charAt(0) - '0';
    }

    int size(Slot queue) {
        return is(queue) ? Integer.toString(get(queue)).length() : 0;
    }

    boolean isIn(Slot queue) {
        return Integer.toString(get(queue)).indexOf('0' + thread) >= 0;
    }

    State enqueue(Slot queue) {
        return set(queue, get(queue) * 10 + thread);
    }

    /** Removes the thread's first entry from a queue. */
    State leave(Slot queue) {
        var digits = new StringBuilder("0" + get(queue));
        int index = digits.indexOf(Integer.toString(thread));
        return index < 0 ? this : set(queue, Integer.parseInt(digits.deleteCharAt(index).toString()));
    }

    /** Removes and returns the first element of a queue, or 0. */
    int poll(Slot queue) {
        int first = head(queue);
        of(first).leave(queue);
        return first;
    }

    /** Returns the results of each thread, followed by a dot if it has ended, and then the two fields. */
    String outcome() {
        return IntStream.range(0, logs.length).mapToObj(i -> logs[i] + (of(i + 1).is(Slot.ENDED) ? "." : "") + "|")
                .collect(Collectors.joining()) + get(Slot.X) + get(Slot.Y);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof State state && thread == state.thread && Arrays.equals(values, state.values)
                && Arrays.equals(logs, state.logs);
    }

    @Override
    public int hashCode() {
        return (Arrays.hashCode(values) * 31 + Arrays.hashCode(logs)) * 31 + thread;
    }
}
