package dev.detsim.runner.common.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JvmTuningTest {
    @Test
    void aShortRunGetsTheSerialCollectorAndTheQuickCompiler() {
        assertThat(JvmTuning.options("-Xmx1g -Dmail=a@b", true)).containsExactly("-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=256m");
    }

    @Test
    void aMeasurementChoosesTheCompiler() {
        assertThat(JvmTuning.options("", false, true)).contains("-XX:TieredStopAtLevel=1");
        assertThat(JvmTuning.options("", true, false)).noneMatch(option -> option.contains("Tiered"));
    }

    @ParameterizedTest
    @CsvSource({"detsim.enumerate, error-handling, true, true", "DETSIM_SEEDS, 20, true, true",
        "detsim.seeds, 21, false, false", "detsim.hunt, 1m, false, false", "detsim.races, off, true, false",
        "detsim.seed, 7, true, false"})
    void theFirstRunOfASuiteIsTunedByItsOptions(String key, String value, boolean isQuick, boolean seesRaces) {
        var tuning = JvmTuning.ofSuite("", new OptionValues(List.of(Map.of(key, value))), Optional.empty());

        assertThat(tuning.contains(JvmTuning.ONLY_C1)).isEqualTo(isQuick);
        assertThat(tuning.contains("-Ddev.detsim.seesRaces=true")).isEqualTo(seesRaces);
    }

    @Test
    void aSuiteThatWasSlowWithTheQuickCompilerAlsoLosesTheRaceInstrumentation() {
        assertThat(JvmTuning.ofSuite("", new OptionValues(List.of()), Optional.of(false)))
                .noneMatch(option -> option.contains("Tiered") || option.contains("seesRaces"));
    }

    @Test
    void aLongRunKeepsTheOptimizingCompiler() {
        assertThat(JvmTuning.options("-XX:+UseGCOverheadLimit", false)).anyMatch(option -> option.endsWith("GC"))
                .noneMatch(option -> option.contains("Tiered"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseZGC -Xint -XX:-UseTransparentHugePages -XX:MaxMetaspaceSize=64m", "@options.txt",
        "-ea \"@my options\"",
        "-XX:+UseG1GC -XX:TieredStopAtLevel=4 -XX:+UseLargePages -XX:MetaspaceSize=1g",
        "-XX:VMOptionsFile=options.txt"})
    void theUsersChoicesAreKept(String given) {
        assertThat(JvmTuning.options(given, true)).isEmpty();
        assertThat(JvmTuning.options(given, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"7, '', '', true", "'', 20, OrdersTest#places, true", "'', 21, OrdersTest, false", "'', 20, '', false",
        "'', 20, *Test, false", "'', many, OrdersTest, false", "'', '', OrdersTest, false"})
    void aRunIsShortIfItHasFewSeedsInAll(String seed, String seeds, String test, boolean isShort) {
        var properties = Map.of("detsim.seed", seed, "detsim.SEEDS", seeds);

        assertThat(JvmTuning.isShort(new OptionValues(List.of(properties)), test)).isEqualTo(isShort);
    }

    /** Has the attributes of the annotation in detsim-junit. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Seeds {
        int seeds();

        long[] seed() default {};

        String enumerate() default "";
    }

    interface Samples {
        @Seeds(seeds = 60)
        void small();

        @Seeds(seeds = 41)
        void second();

        @Seeds(seeds = 1)
        void cluster(Object sim);

        @Seeds(seeds = 1, enumerate = "schedules")
        void exhaustive();

        @Tag("other")
        void composed();
    }

    @ParameterizedTest
    @CsvSource({"small, user.dir, true", "small, DETSIM_JDK, true", "small, detsim.seeds, false",
        "small, DETSIM_CHECK, false",
        "small|second, user.dir, false", "cluster, user.dir, false", "exhaustive, user.dir, false",
        "composed, user.dir, false"})
    void aSelectionIsSmallIfItHasFewSeedsAndNothingElse(String names, String option, boolean isSmall) {
        var methods = Stream.of(Samples.class.getMethods()).filter(method -> method.getName().matches(names)).toList();

        assertThat(JvmTuning.isSmall(methods, Stream.of(option))).isEqualTo(isSmall);
    }

    @ParameterizedTest
    @CsvSource({"cluster, user.dir, 21, false, true", "cluster, detsim.seeds, 21, false, false",
        "cluster, detsim.seeds, 21, true, true", "cluster, DETSIM_SEEDS, 101, true, false",
        "cluster, detsim.budget, 1m, true, false", "small, user.dir, 1, false, false", "small, user.dir, 1, true, true",
        "exhaustive, user.dir, 1, true, false", "exhaustive, DETSIM_SEED, 1, false, true"})
    void fewSeedsNeedNoOptimizingCompiler(String name, String option, String value, boolean isDaemon, boolean areFew) {
        var methods = Stream.of(Samples.class.getMethods()).filter(method -> method.getName().equals(name)).toList();

        assertThat(JvmTuning.hasFewSeeds(methods, new OptionValues(List.of(Map.of(option, value))), isDaemon))
                .isEqualTo(areFew);
    }
}
