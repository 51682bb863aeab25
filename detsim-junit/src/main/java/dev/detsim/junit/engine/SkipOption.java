package dev.detsim.junit.engine;

import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.jvm.launch.GradleWorker;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.ConfigurationParameters;

/** Reads {@code detsim.skip} by the rules for all options. Their parser cannot be used here, because it needs JDK 25. */
public final class SkipOption {
    static final String REASON = "detsim.skip is set";
    private static final String KEY = "detsim.skip";

    private SkipOption() {
    }

    /** Returns whether simulations are to be skipped. An invalid value skips nothing, and fails the simulations. */
    public static boolean isOn(ConfigurationParameters parameters) {
        return options(parameters).isOn(KEY);
    }

    /** Returns the unchecked values of all options. */
    public static OptionValues options(ConfigurationParameters parameters) {
        if (Requirements.missing().isEmpty()) {
            return new OptionValues(List.of(DetsimEngine.parameters(parameters), System.getenv()));
        }
        return new OptionValues(List.of(parameters.get(KEY).map(value -> Map.of(KEY, value)).orElse(Map.of()),
                OptionValues.texts(System.getProperties()), System.getenv()));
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
