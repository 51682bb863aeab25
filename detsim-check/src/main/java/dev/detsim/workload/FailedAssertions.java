package dev.detsim.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Finds failed assertions inside exceptions. It keeps the first of a run, because the program's handler for uncaught exceptions may swallow it. */
final class FailedAssertions {
    /** Maximum number of chained exceptions that are taken from one exception. A chain can be circular. */
    private static final int LONGEST_CHAIN = 20;

    /** Maximum number of exceptions that are examined. */
    private static final int MOST = 100_000;
    /** Hash codes would change the run, so an exception is compared with this many of the first ones, and as many of the latest. */
    private static final int COMPARED = 128;

    private final Runnable onFirst;
    private @Nullable AssertionError first;

    FailedAssertions(Runnable onFirst) {
        this.onFirst = onFirst;
    }

    /** Throws a failed assertion that is among the causes, suppressed and chained exceptions, at any depth. */
    static void throwFrom(Throwable thrown) {
        var reached = new ArrayList<>(List.of(thrown));
        for (int i = 0; i < Math.min(reached.size(), MOST); i++) {
            var next = reached.get(i);
            if (next instanceof AssertionError assertion) {
                throw assertion;
            }
            var inner = new ArrayList<>(List.of(next.getSuppressed()));
            Optional.ofNullable(next.getCause()).ifPresent(inner::add);
            if (next instanceof Iterable<?> chain) { // such as SQLException
                StreamSupport.stream(chain.spliterator(), false).limit(LONGEST_CHAIN)
                        .filter(Throwable.class::isInstance).map(Throwable.class::cast).forEach(inner::add);
            }
            if (reached.size() < MOST) {
                inner.removeAll(reached.subList(0, Math.min(reached.size(), COMPARED)));
                inner.removeAll(reached.subList(Math.max(0, reached.size() - COMPARED), reached.size()));
                reached.addAll(inner);
            }
        }
    }

    void keepAndThrowFrom(Throwable thrown) {
        try {
            throwFrom(thrown);
        } catch (AssertionError e) {
            throw keep(e);
        }
    }

    AssertionError keep(AssertionError assertion) {
        if (first == null) {
            first = assertion;
            onFirst.run();
        }
        return assertion;
    }

    void throwFirst() {
        if (first != null) {
            throw first;
        }
    }
}
