package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The sample's own simulation, with its default faults, finds each protocol bug within a few hundred seeds. */
class ProtocolBugTest {
    @ParameterizedTest
    @EnumSource
    void editStillFitsTheSource(ProtocolBug bug) throws IOException {
        assertThat(bug.source()).isNotEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void isFound(ProtocolBug bug, @TempDir Path classes) throws Exception {
        bug.compileTo(classes);
        // About one seed in 100 finds the rarest bug, so 500 seeds could miss it by chance.
        int seeds = bug == ProtocolBug.VOTES_FOR_LONGER_LOG ? 1500 : 500;

        var failure = FreshJvm.run(List.of(classes), FreshJvm.simulation(RaftSimulationTest.class, "keepsPromises",
                Map.of("detsim.seeds", seeds, "detsim.explain", 0, "detsim.races", "off"))).stream()
                .filter(line -> line.matches("seed \\d+ failed: .*")).findFirst();

        System.out.println(bug + ": " + failure.orElse("not found"));
        assertThat(failure).isPresent();
    }
}
