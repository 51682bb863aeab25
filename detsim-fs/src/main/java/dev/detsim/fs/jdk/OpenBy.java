package dev.detsim.fs.jdk;

import dev.detsim.core.driver.Owner;
import java.util.function.IntFunction;

/**
 * Something that a process has open.
 *
 * @param what    the thing
 * @param process who opened it
 * @param number  its descriptor in the {@link Owner#files() table} of that process
 * @param <T>     its type
 */
record OpenBy<T>(T what, Owner process, int number) {
    /** Takes a descriptor of a process. */
    static <T> OpenBy<T> open(T what, Owner process, IntFunction<String> target) {
        return new OpenBy<>(what, process, process.files().opened(target));
    }

    /** Frees the descriptor. */
    void close() {
        process.files().closed(number);
    }
}
