package dev.detsim.runner.search.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.runner.plan.Seeds;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which job of many alike has which seeds. */
class SchedulerTest {
    /** An array of Slurm may have one unit alone, to run it again: the first number says nothing. */
    @Test
    void eachSchedulerCountsInItsWay() {
        assertThat(Map.of(Map.of("JOB_COMPLETION_INDEX", "3"), 3, Map.of("AWS_BATCH_JOB_ARRAY_INDEX", "0"), 0,
                Map.of("SLURM_ARRAY_TASK_ID", "5", "SLURM_ARRAY_TASK_MIN", "5"), 5,
                Map.of("CI_NODE_INDEX", "1", "GITLAB_CI", "true"), 0, Map.of("CI_NODE_INDEX", "1"), 1,
                Map.of("PARALLEL_SEQ", "1"), 0))
                .allSatisfy((environment, index) -> assertThat(Scheduler.index(environment)).hasValue(index));
        assertThat(Scheduler.index(Map.of("GITLAB_CI", "true", "PATH", "/bin"))).isEmpty();
    }

    @Test
    void twoSchedulersAndStrangeNumbersAreNotGuessedAt() {
        assertThatThrownBy(() -> Scheduler.index(Map.of("PARALLEL_SEQ", "2", "SLURM_ARRAY_TASK_ID", "7")))
                .hasMessage(
                        "SLURM_ARRAY_TASK_ID is [7] and PARALLEL_SEQ is [2]: expected only one of these variables; set"
                                + " detsim.shard to the shard that this job runs");
        assertThatThrownBy(() -> Scheduler.index(Map.of("PARALLEL_SEQ", "two")))
                .hasMessage(
                        "PARALLEL_SEQ is [two]: expected the index of this job; set detsim.shard to the shard that this job runs");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 10, 13})
    void unitsHaveAllSeedsOnceAndInOrder(int count) {
        for (var all : List.of(Seeds.range(-3, 10), Seeds.of(List.of(9L, 4L, 7L, 1L)))) {
            var parts = Unit.all(count).stream().map(unit -> unit.of(all)).toList();
            assertThat(parts.stream().flatMap(part -> IntStream.range(0, part.count()).mapToObj(part::at)))
                    .containsExactlyElementsOf(IntStream.range(0, all.count()).mapToObj(all::at).toList());
            assertThat(parts.stream().mapToInt(Seeds::count).max().orElseThrow()
                    - parts.stream().mapToInt(Seeds::count).min().orElseThrow()).isLessThan(2);
        }
    }

    @Test
    void aJobTooManyIsRefused() {
        assertThatThrownBy(() -> new Unit(4, 4))
                .hasMessage("there is no shard [4]: expected 0 to 3, because detsim.shards is 4;"
                        + " start exactly one job per shard, with array indexes that begin at 0");
    }
}
