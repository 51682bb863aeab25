package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Delays;
import dev.detsim.junit.Simulation;
import dev.detsim.junit.host.AnnotationDefaults;
import dev.detsim.runner.option.Knob;
import dev.detsim.tests.junit.Samples;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;

/** Options and attributes that were renamed still work under their former names. */
@SuppressWarnings("deprecation")
class DeprecatedNamesTest {
    private static final DiscoverySelector FAILS =
            selectMethod(Samples.Outcomes.class, "failsFromSevenOn", "dev.detsim.Sim");

    private final Bench bench = new Bench();

    /** Each setting is {@code PLACE:NAME=VALUE}, where the place is a file, a system property or the environment. */
    private void set(String settings) {
        for (var setting : settings.split(" ", -1)) {
            var parts = setting.split("[:=]", -1);
            (parts[0].equals("env") ? bench.environment : bench.parameters).put(parts[1], parts[2]);
            if (parts[0].equals("system")) {
                bench.system.setProperty(parts[1], parts[2]);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            file:detsim.delays=none, NONE
            file:detsim.holdUps=always, ALWAYS
            file:detsim.hold-ups=Drawn, RANDOM
            env:DETSIM_DELAYS=always, ALWAYS
            env:DETSIM_HOLD_UPS=none, NONE
            file:detsim.holdUps=drawn file:detsim.delays=random, RANDOM
            file:detsim.holdUps=none env:DETSIM_DELAYS=always, NONE
            file:detsim.delays=none env:DETSIM_HOLD_UPS=always, NONE
            system:detsim.holdUps=none file:detsim.delays=always, NONE
            system:detsim.delays=none file:detsim.holdUps=always, NONE
            system:detsim.delays= file:detsim.holdUps=always, ALWAYS
            """)
    void precedenceHoldsAcrossNames(String settings, Delays expected) {
        set(settings + " file:detsim.seed=1");
        bench.run(FAILS);
        assertThat(bench.worlds.runs).extracting(run -> run.plan().threads().often()).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            file, detsim.delays, none, detsim.holdUps, always
            system, detsim.shards, 2, detsim.units, 3
            env, DETSIM_SHARD, 0, DETSIM_UNIT, 1
            """)
    void twoValuesInOnePlaceAreAnError(String place, String name, String value, String oldName, String oldValue) {
        set("%1$s:%2$s=%3$s %1$s:%4$s=%5$s".formatted(place, name, value, oldName, oldValue));
        assertThat(bench.messages(FAILS)).contains(("ERROR: %1$s is [%2$s] and %3$s is [%4$s]: expected one value,"
                + " because %3$s is the deprecated name of %1$s; remove %3$s")
                .formatted(name, value, oldName, oldValue));
    }

    @Test
    void commandHasTheNewNameAndJsonTheGivenOne(@TempDir Path directory) {
        var report = directory.resolve("report.json");
        bench.parameters.putAll(Map.of("detsim.holdUps", "drawn", "detsim.report", report.toString()));
        var result = bench.run(FAILS).testEvents().failed().list().getFirst()
                .getRequiredPayload(TestExecutionResult.class);
        assertThat(result.getThrowable()).get().asString().contains("-Ddetsim.delays=random");
        assertThat(report).content().contains("\"detsim.holdUps\": \"drawn\"");
    }

    /** A forked JVM gets its options with each run, and must not inherit them as properties. */
    @Test
    void formerNamesAreRecognizedAsOptions() {
        assertThat(Knob.isMeantBy("detsim.units")).isTrue();
    }

    @Test
    void corpusGetsNoSecondCopyOfAPlanWithOldKeywords(@TempDir Path corpus) throws IOException {
        bench.parameters.putAll(Map.of("detsim.corpus", corpus.toString(), "detsim.seed", "7"));
        bench.run(FAILS);
        var plan = corpus.resolve("dev.detsim.tests.junit.Samples.Outcomes.failsFromSevenOn-7.txt");
        Files.writeString(plan, Files.readString(plan).replace("delays", "hold-ups").replace("random", "drawn"));
        bench.run(FAILS);
        assertThat(plan).content().contains("\nhold-ups drawn\n");
        assertThat(corpus.toFile().list()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"RANDOM, DRAWN, RANDOM", "NONE, DRAWN, NONE", "RANDOM, NONE, NONE", "ALWAYS, ALWAYS, ALWAYS"})
    void eitherAttributeSetsTheDelays(Delays delays, dev.detsim.HoldUps holdUps, Delays expected) {
        assertThat(AnnotationDefaults.of(annotation(delays, holdUps)).delays()).isEqualTo(expected);
    }

    @Test
    void attributesWithTwoValuesAreAnError() {
        assertThatThrownBy(() -> AnnotationDefaults.of(annotation(Delays.NONE, dev.detsim.HoldUps.ALWAYS)))
                .hasMessageStartingWith("@Simulation has delays [NONE] and holdUps [ALWAYS]: expected one value");
    }

    /** A real annotated method would be found by the tests that scan this package. */
    private static Simulation annotation(Delays delays, dev.detsim.HoldUps holdUps) {
        Map<String, Object> values = Map.of("delays", delays, "holdUps", holdUps);
        return (Simulation) Proxy.newProxyInstance(Simulation.class.getClassLoader(), new Class<?>[] {Simulation.class},
                (_, attribute, _) -> values.getOrDefault(attribute.getName(), attribute.getDefaultValue()));
    }
}
