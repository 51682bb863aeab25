package dev.detsim.check;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One operation of a history. Events (invocations and returns) are numbered from 0 in the order in which they happened;
 * an operation that returned before another was invoked <em>precedes</em> it, any other two are concurrent.
 *
 * @param client who asked
 * @param input what was asked
 * @param outcome what the client learned
 * @param invoked the number of the invocation among the history's events
 * @param since the time of the invocation, by the clock of the history
 * @param <I> inputs
 * @param <O> outputs
 */
public record Operation<I, O>(String client, I input, Outcome<O> outcome, int invoked, Instant since) {

    /** The {@link #end} of an operation that never returned: later than every event. */
    static final int NEVER = Integer.MAX_VALUE;

    /** Refuses nulls. */
    public Operation {
        Objects.requireNonNull(client, "client");
        Objects.requireNonNull(input, "input");
        Objects.requireNonNull(outcome, "outcome");
        Objects.requireNonNull(since, "since");
    }

    /** {@return whether the client never learned what became of it} */
    public boolean isOpen() {
        return outcome instanceof Outcome.Open;
    }

    /** {@return the event of the return, or {@link #NEVER}} */
    int end() {
        return outcome instanceof Outcome.Returned<O> returned ? returned.event() : NEVER;
    }

    /** Returns the output of an operation that is not open. */
    O output() {
        return ((Outcome.Returned<O>) outcome).output();
    }

    /** Returns this operation, and the last {@code count} of those {@code others} that were invoked before it returned. */
    List<Operation<I, O>> withLast(int count, Stream<Operation<I, O>> others) {
        var earlier = others.filter(other -> other.invoked < end()).toList();
        return Stream.concat(earlier.stream().skip(Math.max(0, earlier.size() - count)), Stream.of(this)).toList();
    }

    /** {@return the state after this operation took effect in {@code state}, if it could have} */
    <S> Optional<S> step(Model<S, I, O> model, S state) {
        return outcome instanceof Outcome.Returned<O> returned ? model.step(state, input, returned.output())
                : model.stepOpen(state, input);
    }

    /** {@return whether this operation cannot have changed anything} */
    boolean isRead(Model<?, I, O> model) {
        return outcome instanceof Outcome.Returned<O> returned && model.isRead(input, returned.output());
    }

    /** {@return input and output, without client and interval: {@code get x -> "1"}} */
    String exchange() {
        return outcome instanceof Outcome.Returned<O> returned ? input + " -> " + returned.output() : input + " -> ?";
    }

    /** {@return client, input, output and interval: {@code c1: get x -> "1" [4..7, 00:00:07.081 to 00:00:07.083]}} */
    @Override
    public String toString() {
        return describe(isOpen() ? "?" : output().toString());
    }

    /** Returns the text of this operation with other words for its outcome. */
    String describe(String result) {
        var interval = outcome instanceof Outcome.Returned<O> returned
                ? returned.event() + ", " + time(since) + " to " + time(returned.at()) : ", from " + time(since);
        return client + ": " + input + " -> " + result + " [" + invoked + ".." + interval + "]";
    }

    /** Of the day, in UTC, as logs have it; in a simulated world that is the time since its start. */
    private static String time(Instant at) {
        long millis = Math.floorMod(at.toEpochMilli(), TimeUnit.DAYS.toMillis(1));
        return String.format(Locale.ROOT, "%02d:%02d:%02d.%03d", millis / 3_600_000, millis / 60_000 % 60,
                millis / 1000 % 60, millis % 1000);
    }
}
