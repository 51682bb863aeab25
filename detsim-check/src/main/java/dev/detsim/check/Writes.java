package dev.detsim.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An index of the operations that write unique numbers, which tells whether a number that was read has a valid origin. */
final class Writes<I> {
    private final Map<Long, Operation<I, List<Long>>> possible = new LinkedHashMap<>();
    private final List<Operation<I, List<Long>>> reads = new ArrayList<>();
    private final History<I, List<Long>> history;
    private final Function<I, OptionalLong> written;

    /** Splits a history into writes and reads. {@code written} gives the number that an input writes, and is empty for a read. */
    Writes(History<I, List<Long>> history, Function<I, OptionalLong> written) {
        this.history = history;
        this.written = written;
        for (var operation : history.operations()) {
            var number = written.apply(operation.input());
            if (number.isEmpty() && !operation.isOpen()) {
                reads.add(operation);
            } else if (number.isPresent() && possible.put(number.getAsLong(), operation) != null) {
                throw new IllegalArgumentException("the history has [" + operation.input()
                        + "] twice: expected a new number each time. Record a retry as part of the same operation");
            }
        }
    }

    /** Returns the successful reads, in the order of their invocations. */
    List<Operation<I, List<Long>>> reads() {
        return reads;
    }

    /** Returns the writes that may have happened, by their numbers, in the order of their invocations. */
    Map<Long, Operation<I, List<Long>>> possible() {
        return possible;
    }

    /** Returns the write that explains a number in the result of a read. Otherwise it adds an anomaly, and returns null. */
    @Nullable
    Operation<I, List<Long>> origin(Long number, Operation<I, List<Long>> read, Anomalies anomalies) {
        var write = possible.get(number);
        if (write != null && write.invoked() < read.end()) {
            return write;
        }
        if (write != null) {
            anomalies.add("unexpected", List.of(read, write), () -> number + " was read before it was written");
        } else if (anomalies.lacks("unexpected")) {
            history.failed().stream().filter(each -> written.apply(each.input()).equals(OptionalLong.of(number)))
                    .findFirst().ifPresentOrElse(
                            failed -> anomalies.add("unexpected", List.of(read, failed),
                                    () -> number + " was read, although its write failed"),
                            () -> anomalies.add("unexpected", List.of(read),
                                    () -> number + " was read, but never written"));
        }
        return null;
    }
}
