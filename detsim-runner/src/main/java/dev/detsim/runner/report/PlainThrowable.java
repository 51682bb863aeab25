package dev.detsim.runner.report;

import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stands for an exception whose text build tools cannot take, with its stack, its causes and what it suppressed. */
final class PlainThrowable extends Throwable {
    private static final long serialVersionUID = 1L;

    private final String text;

    private PlainThrowable(Throwable thrown) {
        super(Plain.text(String.valueOf(thrown.getMessage())));
        text = Plain.text(thrown.toString());
        setStackTrace(thrown.getStackTrace());
    }

    /** The exception itself, if there is nothing in the way of it or of those that it comes with. */
    static @Nullable Throwable of(@Nullable Throwable thrown) {
        if (thrown == null) {
            return null;
        }
        var copies = new IdentityHashMap<Throwable, PlainThrowable>();
        var copy = copy(thrown, copies);
        return copies.entrySet().stream().allMatch(one -> one.getValue().text.equals(one.getKey().toString())) ? thrown
                : copy;
    }

    private static PlainThrowable copy(Throwable thrown, Map<Throwable, PlainThrowable> copies) {
        var known = copies.get(thrown);
        if (known != null) {
            return known;
        }
        var copy = new PlainThrowable(thrown);
        copies.put(thrown, copy);
        if (thrown.getCause() != null) {
            copy.initCause(copy(thrown.getCause(), copies));
        }
        for (var suppressed : thrown.getSuppressed()) {
            copy.addSuppressed(copy(suppressed, copies));
        }
        return copy;
    }

    @Override
    public String toString() {
        return text;
    }
}
