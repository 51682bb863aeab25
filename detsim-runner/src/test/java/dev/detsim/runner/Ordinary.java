package dev.detsim.runner;

import dev.detsim.SimBody;
import dev.detsim.runner.common.Subject;
import java.util.Optional;

/** A class of plain tests that does nothing. */
public record Ordinary(Class<?> type) implements Subject {
    @Override
    public Optional<String> method() {
        return Optional.empty();
    }

    @Override
    public SimBody body() {
        return _ -> {};
    }

    @Override
    public boolean isOrdinary() {
        return true;
    }
}
