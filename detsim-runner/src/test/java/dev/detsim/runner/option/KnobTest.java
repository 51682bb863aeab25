package dev.detsim.runner.option;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Durations;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.NameCheck;
import dev.detsim.runner.common.plugin.StoredOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class KnobTest {
    @Test
    void namesInTheEnvironmentAreWordByWord() {
        assertThat(Knob.SEED.variable()).isEqualTo("DETSIM_SEED");
        assertThat(Knob.TIME_LIMIT.variable()).isEqualTo("DETSIM_TIME_LIMIT");
    }

    @ParameterizedTest
    @EnumSource(Form.class)
    void examplesAreAccepted(Form form) {
        assertThat(form.accepts(form.example())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "s", "-5s", "1.s", "5d", "10000000000h", "999999999h"})
    void otherDurationsAreNotUnderstood(String text) {
        assertThat(Durations.parse(text)).isEmpty();
    }

    @Test
    void durationsHaveUnits() {
        assertThat(Durations.parse("1.5 s")).contains(Duration.ofMillis(1500));
        assertThat(Durations.parse("250ms")).contains(Duration.ofMillis(250));
        assertThat(Durations.parse("30s")).contains(Duration.ofSeconds(30));
        assertThat(Durations.parse("10m")).contains(Duration.ofMinutes(10));
        assertThat(Durations.parse("2h")).contains(Duration.ofHours(2));
    }

    private static Knobs read(Map<String, String> parameters, Map<String, String> environment) {
        return Knobs
                .read(new KnobSource(name -> Optional.ofNullable(parameters.get(name)), parameters.keySet(), Set.of(),
                        environment));
    }

    @Test
    void anotherSpellingWithAnotherValueIsTold() {
        assertThat(read(Map.of("detsim.seeds", "5", "detsim.Seeds", "9"), Map.of()).warnings())
                .containsExactly(
                        "[detsim.seeds] is [5], and [detsim.Seeds] is [9]: both name the same option, and detsim uses the first; remove one of them");
        assertThat(read(Map.of("detsim.seeds", "5", "detsim.Seeds", "5"), Map.of("DETSIM_SEEDS", "9")).warnings())
                .isEmpty();
    }

    /** The last two are what a file in UTF-8 with a byte-order mark, and one in UTF-16, begin with for who reads bytes as letters. */
    @ParameterizedTest
    @ValueSource(strings = {"detsim.timeLimit", "Detsim.timelimit", "DETSIM.TIMELIMIT", "DETSIM_TIME_LIMIT",
        "detsim.time-limit", "detsim.time_limit", "\uFEFFdetsim.timeLimit", "ï»¿detsim.timeLimit"})
    void knobsAreKnownInOtherSpellings(String name) {
        for (var knobs : List.of(read(Map.of(name, "5m"), Map.of()), read(Map.of(), Map.of(name, "5m")))) {
            assertThat(knobs.duration(Knob.TIME_LIMIT)).contains(Duration.ofMinutes(5));
            assertThat(knobs.mistakes()).isEmpty();
        }
    }

    @Test
    void theRightSpellingCounts() {
        assertThat(read(Map.of("DETSIM.SEEDS", "1", "detsim.seeds", "2"), Map.of()).count(Knob.SEEDS)).hasValue(2);
    }

    @ParameterizedTest
    @CsvSource({"detsim.sedes, detsim.seeds", "detsim.al, detsim.all", "ï»¿detsim.sedes, detsim.seeds",
        "Detsim.Failurs, detsim.failures", "detsim.planto1, detsim.planTo", "detsim.shared, detsim.share",
        "destim.seeds, detsim.seeds", "detsim.holdUp, detsim.delays", "detsim.unitss, detsim.shards"})
    void slipsAreTold(String name, String meant) {
        assertThat(read(Map.of(name, "1"), Map.of()).mistakes())
                .containsExactly("[" + name.replace("ï»¿", "")
                        + "] is not a detsim option: did you mean " + meant + "?");
    }

    @Test
    void whatTheAgentReadsIsNoParameter() {
        assertThat(read(Map.of("detsim.share", "com.example."), Map.of()).mistakes())
                .containsExactly(
                        "[detsim.share] has no effect here, because it is read at JVM startup: set it as a system"
                                + " property, as in -Ddetsim.share=com.example.");
        assertThat(new KnobSource(Optional::of, Set.of("detsim.share", "detsim.MEMORY"),
                Map.of("detsim_agent_points", "off")).nameErrors()).isEmpty();
    }

    @Test
    void whatTheAgentReadsInTheEnvironmentIsNoProperty() {
        assertThat(read(Map.of("DETSIM_AGENT_POINTS", "off"), Map.of("DETSIM_SHARE", "com.example.")).mistakes())
                .containsExactly(
                        "[DETSIM_AGENT_POINTS] has no effect here, because it is read before the tests start: set it as an"
                                + " environment variable, as in DETSIM_AGENT_POINTS=off",
                        "[DETSIM_SHARE] has no effect here, because it is read at JVM startup: set it as a system"
                                + " property, as in -Ddetsim.share=com.example.");
        assertThat(read(Map.of(), Map.of("DETSIM_AGENT_POINTS", "off")).mistakes()).isEmpty();
    }

    @Test
    void aMisspelledVariableIsAnError() {
        assertThat(read(Map.of(), Map.of("DETSIM_ENUMERTE", "faults")).mistakes())
                .containsExactly("[DETSIM_ENUMERTE] is not a detsim option: did you mean DETSIM_ENUMERATE?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"detsim.version", "DETSIM_REPOSITORY", "DETSIM", "DETSIM_SERVICE_HOST",
        "DETSIM_PORT_80_TCP", "netsim.seeds", "destim.colour", "dev.detsim.summary"})
    void namesOfOtherToolsAreNoErrors(String name) {
        assertThat(NameCheck.errors(Map.of(name, "1"), Set.of(name), Map.of(name, "1"))).isEmpty();
    }

    /** In a file of properties a space ends the name. */
    @Test
    void nameWithASpaceIsTold() {
        assertThat(read(Map.of("detsim", "seeds = 5"), Map.of()).mistakes()).singleElement().asString()
                .startsWith("[detsim] is not a detsim option: ");
    }

    @ParameterizedTest
    @CsvSource({"STRICT, TRUE, true", "STRICT, yes, true", "STRICT, 1, true", "STRICT, Off, false", "CHECK, ALL, all",
        "DELAYS, Always, always", "BASE, Random, random", "TIME_LIMIT, 30S, 30s", "RACES, FAIL, fail",
        "EXPLAIN, 0s, 0s",
        "PLAN, Plan.TXT, Plan.TXT", "PLAN, prÃ¼f.txt, prüf.txt", "PLAN, prüf.txt, prüf.txt", "PLAN, 日.txt, 日.txt"})
    void valuesAreWhatPeopleMean(Knob knob, String typed, String meant) {
        for (var text : List.of(typed, String.join("\0", typed.split("")))) {
            var knobs = read(StoredOptions.upgrade(Map.of(knob.key(), text)), Map.of());
            assertThat(knobs.mistakes()).isEmpty();
            assertThat(knobs.text(knob)).contains(meant);
        }
    }

    @Test
    void tooManyWorldsAtOnceAreRefusedWithTheLimit() {
        var most = 100 * Runtime.getRuntime().availableProcessors();
        assertThat(read(Map.of("detsim.parallel", "" + most), Map.of()).mistakes()).isEmpty();
        assertThat(read(Map.of("detsim.parallel", "100000"), Map.of()).mistakes()).singleElement().asString()
                .startsWith("detsim.parallel is [100000]: expected an integer from 1 to 100 per processor ("
                        + most + " on this machine); ");
    }

    @Test
    void planIsNotOverwrittenBeforeItIsRead() {
        assertThat(
                read(Map.of("detsim.plan", "a/../p.txt", "detsim.planTo", "p.txt"), Map.of()).contradictions(_ -> true))
                .containsExactly(
                        "detsim.plan and detsim.planTo are both [a/../p.txt]: expected two different files, because the plan"
                                + " would be overwritten before it is read");
    }
}
