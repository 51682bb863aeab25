package dev.detsim.runner.jvm.launch;

import dev.detsim.agent.CacheHome;
import dev.detsim.agent.option.OptionLookup;
import dev.detsim.runner.common.plugin.JvmTuning;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.common.plugin.WorkLength;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a test run expects of the JVM that simulates it.
 *
 * @param tests   identifies the selected tests
 * @param isShort whether it has only a few small runs
 * @param isQuick whether it ends before the optimizing compiler pays off
 * @param file    the file of its {@link WorkLength}; empty if there is none
 */
public record Work(String tests, OptionValues options, boolean isShort, boolean isQuick, String file) {
    /** Returns the work of these simulations. */
    static Work ofSimulations(List<Method> selected, Map<String, String> parameters) {
        var options = options(parameters);
        boolean isShort = JvmTuning.isSmall(selected, all(parameters).keySet().stream())
                || JvmTuning.isShort(new OptionValues(List.of(OptionValues.texts(System.getProperties()))),
                        System.getProperty("test", ""));
        return of(selected.stream().map(method -> method + Arrays.toString(method.getAnnotations())).sorted().toList(),
                parameters, isShort, isShort || JvmTuning.hasFewSeeds(selected, options, Daemons.areOn(options)));
    }

    /** Returns the work of the plain classes with these names. */
    public static Work ofClasses(List<String> classes, Map<String, String> parameters) {
        return of(classes, parameters, false, JvmTuning.hasFewSeedsEach(options(parameters)));
    }

    /** Returns the record of some tests in detsim's cache; empty if there is no cache directory. */
    public static Optional<WorkLength> lengthOf(String tests, Map<String, String> options) {
        return Optional.ofNullable(OptionLookup.find(options, "DETSIM_AGENT_CACHE")).map(Path::of)
                .or(() -> CacheHome.of(options, System.getProperty("user.home")))
                .map(directory -> WorkLength.in(directory, tests, options));
    }

    private static Work of(List<String> tests, Map<String, String> parameters, boolean isShort, boolean seemsQuick) {
        var length = lengthOf(System.getProperty("user.dir") + tests, all(parameters));
        return new Work(tests.toString(), options(parameters), isShort,
                length.flatMap(WorkLength::isCheaperWithC1).orElse(seemsQuick),
                length.map(WorkLength::file).orElse(""));
    }

    static OptionValues options(Map<String, String> parameters) {
        return new OptionValues(List.of(parameters, OptionValues.texts(System.getProperties()), System.getenv()));
    }

    private static Map<String, String> all(Map<String, String> parameters) {
        var all = new HashMap<>(System.getenv());
        all.putAll(parameters);
        all.putAll(OptionValues.texts(System.getProperties()));
        return all;
    }

    /** Returns the collector, the compiler and the instrumentation for a JVM that has the given options. */
    List<String> tuning(String given) {
        // The fewer tunings daemons have, the more builds can share one.
        var tuning = new ArrayList<>(JvmTuning.options(given, Daemons.areOn(options) ? isQuick : isShort, isQuick));
        // The race detector's instrumentation slows every run, but saves a second JVM.
        if (isQuick && JvmTuning.detectsRaces(options)) {
            tuning.add("-D" + JvmTuning.SEES_RACES + "=true");
        }
        return tuning;
    }
}
