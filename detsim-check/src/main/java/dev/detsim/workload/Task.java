package dev.detsim.workload;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a client does in one turn: usually one operation of the history. Shrinking keeps or removes it as a whole.
 *
 * @param text its description
 * @param kind the group of tasks of which one must succeed after the faults
 * @param readBack reads what it writes; empty if it writes nothing
 * @param target the keys that it writes; empty if it writes nothing, or if the system has no keys
 */
record Task<C, I, O>(String text, String kind, Body<C, I, O> body, Optional<Task<C, I, O>> readBack,
        Optional<Target<C, I, O>> target) {
    Task(String text, String kind, Body<C, I, O> body) {
        this(text, kind, body, Optional.empty(), Optional.empty());
    }

    /** Creates a task whose kind is the first word of its text. */
    Task(String text, Body<C, I, O> body) {
        this(text, text.indexOf(' ') < 0 ? text : text.substring(0, text.indexOf(' ')), body);
    }

    /** Returns a copy after whose success a {@link Reader} performs {@code read}. */
    Task<C, I, O> readBackWith(Task<C, I, O> read) {
        return new Task<>(text, kind, body, Optional.of(read), target);
    }

    /** Returns a copy that has a {@link Target}. */
    Task<C, I, O> writing(List<String> keys, Function<Turn, Task<C, I, O>> retry) {
        return new Task<>(text, kind, body, readBack, Optional.of(new Target<>(keys, retry)));
    }

    /**
     * The part of the data that a task writes.
     *
     * @param retry creates the same write for a later turn, with new values
     */
    record Target<C, I, O>(List<String> keys, Function<Turn, Task<C, I, O>> retry) {
    }

    /** The code of a task. */
    @FunctionalInterface
    interface Body<C, I, O> {
        /** Performs the operations, and returns false if the system has refused them. */
        boolean run(C connection, Recorder<I, O> recorder) throws Exception;
    }

    /** An operation with a result. */
    @FunctionalInterface
    interface Query<C, O> {
        O call(C connection) throws Exception;
    }

    /** An operation without a result. */
    @FunctionalInterface
    interface Command<C> {
        void run(C connection) throws Exception;
    }

    static <C, I, O> Task<C, I, O> query(I input, Query<C, O> query) {
        return new Task<>(input.toString(), (connection, recorder) -> {
            recorder.query(input, () -> query.call(connection));
            return true;
        });
    }

    /** Returns a task whose success is recorded with the output {@code done}. */
    static <C, I, O> Task<C, I, O> command(I input, O done, Command<C> command) {
        return new Task<>(input.toString(), (connection, recorder) -> {
            recorder.command(input, done, () -> command.run(connection));
            return true;
        });
    }
}
