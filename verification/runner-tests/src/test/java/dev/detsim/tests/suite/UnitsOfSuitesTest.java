package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** Ordinary tests whose seeds are shared by several jobs: each job fails nothing, and the report on all is that of one JVM. */
@Tag("slow")
class UnitsOfSuitesTest {
    private static final Map<String, String> ALL =
            Map.of("detsim.all", "true", "detsim.seeds", "9", "detsim.explain", "0", "detsim.date", "2026-12-24");
    @TempDir
    private Path results;

    private Run job(String unit, Class<?>... types) {
        var parameters = new HashMap<>(ALL);
        parameters.putAll(
                Map.of("detsim.shards", "3", "detsim.shard", unit, "detsim.results", results.toString()));
        return run(parameters, types);
    }

    private static Run run(Map<String, String> parameters, Class<?>... types) {
        return Run.of(parameters, Stream.of(types).map(DiscoverySelectors::selectClass).toList());
    }

    private void reportIsThatOfOneJvm(Class<?>... types) {
        for (var unit : List.of("2", "0", "1")) {
            var job = job(unit, types);
            assertThat(job.failures()).isEmpty();
            assertThat(job.events()).anyMatch(event -> event.startsWith("started"));
        }
        var merged = job("merge", types);
        var one = run(ALL, types);
        assertThat(byClass(merged)).isEqualTo(byClass(one));
        assertThat(reports(merged)).isEqualTo(reports(one)).isNotEmpty();
    }

    /** A sweep orders its classes by their survey. */
    private static Map<String, List<String>> byClass(Run run) {
        return run.events().stream().collect(
                Collectors.groupingBy(event -> event.replaceFirst("(?s).*?(\\[class:[^\\]]*]).*|.*", "$1")));
    }

    private static List<String> reports(Run run) {
        return run.failures().stream().map(Throwable::toString).map(text -> text.replaceAll("(?m)^Options: .*", ""))
                .toList();
    }

    @Test
    void someTestsFailUnderSomeSeeds() {
        reportIsThatOfOneJvm(Flaky.class, Features.Dynamic.class);
    }

    /** No unit can know which of them other units have not come to. */
    @Test
    void testsThatNoWorldHasComeToRunWithTheReport() {
        reportIsThatOfOneJvm(Features.Hanging.class);
    }

    /** It runs once, and not in each job. */
    @Test
    void aClassThatCannotRunInWorldsRunsWithTheReport() {
        reportIsThatOfOneJvm(Features.Outside.class, Flaky.class);
    }
}
