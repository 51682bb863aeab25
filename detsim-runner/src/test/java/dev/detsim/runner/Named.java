package dev.detsim.runner;

import dev.detsim.SimBody;
import dev.detsim.runner.common.Subject;
import java.util.Optional;

/** A subject that has a name and does nothing. */
public record Named(Class<?> type, Optional<String> method) implements Subject {
    /** The method with this name. */
    public static Named of(Class<?> type, String method) {
        return new Named(type, Optional.of(method));
    }

    @Override
    public SimBody body() {
        return _ -> {
        };
    }
}
