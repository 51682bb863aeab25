package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Selectors on several nodes, under faults. */
@Tag("slow")
class SelectorNodesTest {
    private static final int SEEDS = 10;

    @Test
    void aSeedIsTheSameInAnotherJvmAndFaultsHaveAnEffect() throws Exception {
        List<String> here = LongStream.range(0, SEEDS).mapToObj(SelectorNodes::hash).toList();
        List<String> there = AnotherJvm.run(AnotherJvm.agent().toList(), SelectorNodes.class, List.of("" + SEEDS))
                .succeeded();
        assertThat(there).containsAll(here);
        assertThat(here).doesNotHaveDuplicates().noneMatch(line -> line.endsWith(" 0"));
    }

    /** macOS and Windows have no epoll. */
    @Test
    void theSelectorOfOtherSystemsMakesTheSameRuns() throws Exception {
        List<String> options =
                Stream.concat(AnotherJvm.agent(), Stream.of("-D" + SelectorNodes.SUBSTITUTE + "=true")).toList();
        assertThat(AnotherJvm.run(options, SelectorNodes.class, List.of("" + SEEDS)).succeeded())
                .containsAll(LongStream.range(0, SEEDS).mapToObj(SelectorNodes::hash).toList());
    }
}
