package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Processes that share a JVM, turn by turn or in parallel, get from a library what it gives a plain JVM: had they met in a
 * static field, tables would be there already, counters ahead and caches filled.
 */
class InterleavedTest {
    private static final int WORLDS = 3;
    /** Of the two processes, under one seed at least: some seeds hardly ever switch. */
    private static final int TURNS = 2;
    private static final int PARALLEL = 4;

    /** Each build takes these. */
    private static final List<Works> QUICK = List.of(Works.H2, Works.LOGBACK, Works.KOTLIN);

    static List<Works> quick() {
        return QUICK;
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("quick")
    void digestsAreThoseOfAPlainJvm(Works work) {
        assertAsOnAPlainJvm(work);
    }

    @LongTest(quickForm = "digestsAreThoseOfAPlainJvm")
    @ParameterizedTest
    @EnumSource
    void allDigestsAreThoseOfAPlainJvm(Works work) {
        assertAsOnAPlainJvm(work);
    }

    private static void assertAsOnAPlainJvm(Works work) {
        Map<String, List<String>> plain = plain(work);
        int most = 0;
        for (long seed = 0; seed < WORLDS; seed++) {
            Interleaved first = Interleaved.run(seed, work);
            assertThat(first.digests()).as("seed %s", seed).isEqualTo(plain);
            most = Math.max(most, first.turns());
            assertThat(Interleaved.run(seed, work)).as("again, seed %s", seed).isEqualTo(first);
        }
        assertThat(most).as("turns under one of the seeds").isGreaterThanOrEqualTo(TURNS);
    }

    private static Map<String, List<String>> plain(Works work) {
        List<String> digests = Plain.digests(work);
        assertThat(digests).hasSize(Digests.SEEDS).doesNotHaveDuplicates();
        return Interleaved.PROCESSES.stream()
                .collect(Collectors.toMap(Function.identity(), _ -> digests, (a, _) -> a, TreeMap::new));
    }

    @Test
    void schedulesFollowTheSeed() {
        assertThat(LongStream.range(0, WORLDS).map(seed -> Interleaved.run(seed, Works.KOTLIN).hash()).distinct())
                .hasSize(WORLDS);
    }

    /** Of several libraries, so that the worlds that run at once are of different ones too. */
    @Tag("slow")
    @Test
    void parallelWorldsAreThoseThatRunAlone() throws Exception {
        assertParallelAsAlone(QUICK);
    }

    @LongTest(quickForm = "parallelWorldsAreThoseThatRunAlone")
    @Test
    void parallelWorldsOfAllLibrariesAreThoseThatRunAlone() throws Exception {
        assertParallelAsAlone(List.of(Works.values()));
    }

    private static void assertParallelAsAlone(List<Works> works) throws Exception {
        List<Callable<Interleaved>> runs = new ArrayList<>();
        for (long seed = 0; seed < 2; seed++) {
            long s = seed;
            for (Works work : works) {
                runs.add(() -> Interleaved.run(s, work));
            }
        }
        List<Interleaved> alone = new ArrayList<>();
        for (Callable<Interleaved> run : runs) {
            alone.add(run.call());
        }
        try (var pool = Executors.newFixedThreadPool(PARALLEL)) {
            assertThat(pool.invokeAll(runs)).extracting(future -> future.get()).isEqualTo(alone);
        }
    }
}
