package dev.detsim.runner.plan;

import dev.detsim.runner.common.plugin.Knob;
import java.util.Optional;

/** Finds the options that need a forked JVM, for a body that can run only in this one. */
final class ForkRequirement {
    private ForkRequirement() {
    }

    /** Throws if the trial needs another JVM; {@code reason} says why its body cannot run there. */
    static void reject(Trial trial, String reason) {
        option(trial).ifPresent(option -> {
            throw new IllegalArgumentException(
                    ("%s needs a forked JVM, but %s. Remove the option, or use a lambda that is"
                            + " compiled to a class file and captures only serializable values")
                            .formatted(option, reason));
        });
    }

    private static Optional<String> option(Trial trial) {
        var execution = trial.settings().execution();
        if (execution.forks().isPresent()) {
            return Optional.of(Knob.FORKS.key());
        } else if (execution.check() > 0) {
            return Optional.of(Knob.CHECK.key());
        } else if (execution.stopAt().isPresent()) {
            return Optional.of(Knob.STOP_AT.key());
        } else if (trial.races().canFailARun()) {
            return Optional.of(Knob.RACES.key() + "=" + trial.races().text());
        }
        return trial.needsOtherJvm() ? Optional.of("a plan with other options than those of this JVM")
                : Optional.empty();
    }
}
