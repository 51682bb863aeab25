package dev.detsim.workload;

import dev.detsim.Node;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** The settings of a workload, with their defaults; see the methods of {@link Workload}. */
final class Options {
    /** The default number of clients. */
    static final int CLIENTS = 3;
    /** By default, one in so many planned operations must succeed. */
    private static final int PLANNED_PER_SUCCESS = 10;
    /** Maximum number of planned operations of all clients together. A run visits each, and its history keeps those that were performed. */
    private static final int MOST_PLANNED = 10_000_000;

    int clients = CLIENTS;
    /** The node of each client; empty if the clients run in the test's process. */
    List<Node> nodes = List.of();
    /** The server of each client, repeated as needed; empty if the test has not named any. */
    List<Node> servers = List.of();
    boolean breaksMinority;
    int operations = 100;
    Duration duration = Duration.ofSeconds(10);
    boolean hasFixedDuration;
    Duration timeout = Duration.ofSeconds(5);
    Duration recovery = Duration.ofSeconds(60);
    OptionalInt minimumSuccesses = OptionalInt.empty();
    Predicate<? super Exception> neverHappened = exception -> false;
    int episode;

    /** Throws if a run could not finish so many operations of each client. */
    void checkSize(int perClient, String what, String remedy) {
        if ((long) clients * perClient > MOST_PLANNED) {
            throw new IllegalArgumentException("the workload has [" + clients + "] clients with [" + perClient + "] "
                    + what + " each: expected at most " + MOST_PLANNED + " in total. " + remedy);
        }
    }

    long neededSuccesses() {
        return minimumSuccesses.isPresent() ? minimumSuccesses.getAsInt()
                : Math.max(1, (long) clients * operations / PLANNED_PER_SUCCESS);
    }

    /** Returns the nanoseconds between two rounds. */
    long interval() {
        return Math.max(1, duration.toNanos() / operations);
    }

    static int atLeast(int least, int value, String what) {
        if (value < least) {
            throw new IllegalArgumentException(what + " is [" + value + "]: expected " + least + " or more");
        }
        return value;
    }

    static Duration positive(Duration value, String what) {
        if (Objects.requireNonNull(value, what + " is [null]: expected a duration").isNegative() || value.isZero()) {
            throw new IllegalArgumentException(what + " is [" + value + "]: expected a positive duration");
        }
        return value;
    }
}
