package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.RunResult;
import dev.detsim.tests.junit.Samples;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;

/** The date of the worlds that the engine makes, and in what it reports. */
class DatesTest {
    private final Bench bench = new Bench();

    private List<Instant> dates(String method) {
        bench.run(selectMethod(Samples.Outcomes.class, method, "dev.detsim.Sim"));
        return bench.worlds.runs.stream().map(run -> run.plan().date()).toList();
    }

    private String report() {
        return bench.run(selectMethod(Samples.Outcomes.class, "failsFromSevenOn", "dev.detsim.Sim")).testEvents()
                .failed()
                .stream().map(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow())
                .map(Throwable::getMessage).findFirst().orElseThrow();
    }

    @Test
    void mostWorldsBeginNow() {
        bench.parameters.put("detsim.seeds", "20");
        var before = Instant.now().minusSeconds(1);
        assertThat(dates("passes")).hasSize(20).filteredOn(date -> date.isAfter(before) && !date.isAfter(Instant.now()))
                .hasSizeGreaterThan(10);
    }

    @Test
    void allBeginWhenTheKnobSays() {
        bench.parameters.putAll(Map.of("detsim.seeds", "20", "detsim.date", "2028-02-29T23:59:50Z"));
        assertThat(dates("passes")).hasSize(20).containsOnly(Instant.parse("2028-02-29T23:59:50Z"));
    }

    @Test
    void commandNamesTheDateIfTheProgramHasSeenIt() {
        bench.parameters.put("detsim.date", "2028-02-29");
        assertThat(report()).doesNotContain("detsim.date=");
        var blind = bench.runner;
        bench.runner = (options, body) -> seen(blind.run(options, body));
        assertThat(report()).contains("-Ddetsim.date=2028-02-29T00:00:00Z");
    }

    private static RunResult seen(RunResult run) {
        return run.withRecording(run.recording().dated(true));
    }
}
