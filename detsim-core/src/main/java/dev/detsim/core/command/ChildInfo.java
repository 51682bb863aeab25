package dev.detsim.core.command;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What {@link ProcessHandle#info} knows about a running helper program. */
record ChildInfo(List<String> words, Instant start) implements ProcessHandle.Info {
    @Override
    public Optional<String> command() {
        return Optional.of(words.getFirst());
    }

    @Override
    public Optional<String> commandLine() {
        return Optional.of(String.join(" ", words));
    }

    @Override
    public Optional<String[]> arguments() {
        return Optional.of(words.subList(1, words.size()).toArray(String[]::new));
    }

    @Override
    public Optional<Instant> startInstant() {
        return Optional.of(start);
    }

    @Override
    public Optional<Duration> totalCpuDuration() {
        return Optional.empty();
    }

    @Override
    public Optional<String> user() {
        return Optional.empty();
    }
}
