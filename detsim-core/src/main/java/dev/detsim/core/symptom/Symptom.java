package dev.detsim.core.symptom;

import java.util.Optional;

/**
 * One form of trouble in a run, with its first occurrence.
 *
 * @param form    a text that is equal for all occurrences, in any run and on any node
 * @param message what has happened; empty if the exception says it all
 * @param count   the number of occurrences
 */
public record Symptom(Type type, String form, String message, Optional<ExceptionSummary> thrown, Origin first,
        long count) {
    /** The types of trouble, the mildest first. */
    public enum Type {
        /** An operation of a workload throws or times out. */
        OPERATION,
        /** A warning in a log, or an exception at a lower level. */
        WARNING,
        /** An error in a log, or a printed stack trace. */
        ERROR,
        /** A thread stays blocked while others wait for its lock. */
        LOCK,
        /** An exception ends a thread. */
        THREAD_END,
        /** A process exits by itself. */
        EXIT
    }

    /** The place and the virtual time of an occurrence. The thread is empty if it has none. */
    public record Origin(String node, String thread, long step, long nanos) {
        /** Returns the node and the thread, such as {@code n1/main}. */
        public String place() {
            return thread.isEmpty() ? node : node + "/" + thread;
        }
    }

    /** Returns a copy with another count. */
    public Symptom times(long occurrences) {
        return new Symptom(type, form, message, thrown, first, occurrences);
    }

    /** Returns the message, followed by the exception. */
    public String text() {
        return thrown.map(own -> (message.isEmpty() ? "" : message + ": ") + own.text()).orElse(message);
    }
}
