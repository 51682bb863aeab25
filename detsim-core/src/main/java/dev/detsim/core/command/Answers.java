package dev.detsim.core.command;

import static java.util.Objects.requireNonNull;

import dev.detsim.Command;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A test's answers to helper programs, by the programs' names. */
public final class Answers {
    private final Map<String, Command> byName = new TreeMap<>();

    /** Sets or replaces the answer to a program. */
    public void put(String name, Command answer) {
        requireNonNull(name, "command name is [null]: expected the name of a program, such as hostname");
        if (name.isBlank() || name.contains("/") || name.contains(" ")) {
            throw new IllegalArgumentException("command name [" + name
                    + "]: expected the name of a program without its directory and arguments, such as hostname");
        }
        byName.put(name, requireNonNull(answer,
                () -> "answer to command [" + name + "] is [null]: expected Command.MISSING or a lambda"));
    }

    Optional<Command> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }
}
