package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Bugs that were put into the servers' storage are found within the seeds of their simulations, as violations of a promise or a server that
 * cannot start again, and the seed that is printed brings each back in a new JVM: the same step, the same hash.
 */
@Tag("slow")
class PlantedBugTest {
    private static final Pattern REPORT = Pattern.compile("""
            seed (\\d+) failed: (.*)
            (?:  .*\\n)*reproduce: .* "-Ddetsim\\.seed=\\1" "-Ddetsim\\.date=.*".*
            (?:.*\\n)*Replay: verified .* \\(step ([\\d,]+), virtual time .*, trace hash ([0-9a-f]{16})\\)
            (?s).*""");
    private static final String PROMISE =
            "invariant \\[(persistent state|one vote per term|election safety|leader rules|follower rules|exactly once|leader completeness"
                    + "|election restriction|state machine safety|log matching)\\].*|.*not linearizable.*"
                    + "|uncaught exception in thread main of node .*(appended to the log|StreamCorruptedException|before intact data).*";

    /** The lines of a report that say which run it was. */
    private record Report(String seed, String violation, String step, String hash) {
        static Report of(String text) {
            Matcher report = REPORT.matcher(text);
            assertThat(report.matches()).describedAs(text).isTrue();
            return new Report(report.group(1), report.group(2), report.group(3), report.group(4));
        }
    }

    /** The methods of {@link PlantedBugs} that must fail. */
    static Stream<String> bugs() {
        return Stream.of("entriesNotForced", "truncationNotForced", "voteNotForced", "namesNotForced",
                "snapshotNotForced", "noChecksum");
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void bugIsFoundAndComesBackInANewJvm(String bug) throws Exception {
        assertComesBack(bug, find(bug), 1);
    }

    @LongTest(quickForm = "bugIsFoundAndComesBackInANewJvm")
    @ParameterizedTest
    @MethodSource("bugs")
    void bugComesBackTenTimesOutOfTen(String bug) throws Exception {
        Report report = find(bug);
        assertComesBack(bug, report, 10);
        try (var _ = CpuLoad.onAllCores()) {
            assertComesBack(bug, report, 10);
        }
    }

    private static Report find(String bug) {
        Report report = Report.of(failure(bug, Map.of("detsim.explain", "0")).orElseThrow());
        System.out.println(bug + ": seed " + report.seed() + ": " + report.violation());
        assertThat(report.violation()).matches(PROMISE);
        return report;
    }

    private static void assertComesBack(String bug, Report report, int times) throws IOException, InterruptedException {
        String argument = SimulationMain.argument(PlantedBugs.class, bug,
                Map.of("detsim.seed", report.seed(), "detsim.explain", "0"));
        for (int i = 0; i < times; i++) {
            List<String> lines = AnotherJvm.of(SimulationMain.class, argument).withAgent().run().succeeded();
            assertThat(lines).anyMatch(line -> line.startsWith("detsim: seed " + report.seed() + " failed: "
                    + report.step() + " steps, ") && line.endsWith("hash " + report.hash()));
        }
    }

    @Test
    void theSameFaultsAreHarmlessWithoutABug() {
        assertThat(failure("none", Map.of("detsim.seeds", "5", "detsim.races", "off"))).isEmpty();
    }

    @LongTest(quickForm = "theSameFaultsAreHarmlessWithoutABug")
    @Test
    void theSameFaultsAreHarmlessWithoutABugInAThousandSeeds() {
        assertThat(failure("none", Map.of("detsim.seeds", "1000"))).isEmpty();
    }

    private static Optional<String> failure(String method, Map<String, String> knobs) {
        return SimulationMain.failure(PlantedBugs.class.getName() + "#" + method, knobs);
    }
}
