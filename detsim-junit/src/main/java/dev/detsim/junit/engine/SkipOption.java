package dev.detsim.junit.engine;

import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.launch.GradleWorker;
import dev.detsim.runner.launch.OptionNames;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.ConfigurationParameters;

/** Reads {@code detsim.skip} by the rules for all options. Their parser cannot be used here, because it needs JDK 25. */
public final class SkipOption {
    static final String REASON = "detsim.skip is set";
    private static final String KEY = "detsim.skip";

    private SkipOption() {
    }

    /** Returns whether simulations are to be skipped. An invalid value skips nothing, and fails the simulations. */
    public static boolean isOn(ConfigurationParameters parameters) {
        return value(KEY, parameters).filter(value -> value.strip().matches("(?i)true|yes|on|1")).isPresent();
    }

    /** Returns the text of any option, without checking it. */
    static Optional<String> value(String key, ConfigurationParameters parameters) {
        var given = Requirements.missing().isEmpty() ? DetsimEngine.parameters(parameters) : Map.<String, String>of();
        return parameters.get(key).filter(value -> !value.isBlank()).or(() -> find(key, given))
                .or(() -> find(key, System.getenv()));
    }

    private static Optional<String> find(String key, Map<String, String> values) {
        return values.entrySet().stream()
                .filter(entry -> OptionNames.areSame(entry.getKey(), key))
                .sorted(Map.Entry.comparingByKey()).map(entry -> entry.getValue().replace("\0", ""))
                .filter(value -> !value.isBlank()).findFirst();
    }

    /** Prints the number of skipped simulations, unless it is zero. */
    public static void print(int skipped) {
        if (skipped > 0) {
            var line =
                    "detsim: skipped %d simulation%s, because %s".formatted(skipped, skipped == 1 ? "" : "s", REASON);
            System.err.println(line);
            GradleWorker.show(line);
        }
    }
}
