package dev.detsim.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs twice: on the releases in which Jepsen found the bugs, and on those that fix them. Each test prints its seeds and CPU time. */
class JepsenTest {
    private static final int MOST_SEEDS = 60;
    private static final Duration TIME_LIMIT = Duration.ofMinutes(HazelcastMember.HAS_DEFAULT_HEARTBEAT ? 60 : 10);
    private static final int PASSING_SEEDS = Integer.getInteger("jepsen.seeds", 3);

    record Finding(String name, String anomaly, boolean isFixed, SimBody test) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Finding> findings() {
        return Stream.of(new Finding("Hazelcast counter", "duplicate", true, HazelcastFindings::counter),
                new Finding("Hazelcast lock", "two holders", true, HazelcastFindings::lock),
                new Finding("Hazelcast queue", "lost", false, HazelcastFindings::queue),
                new Finding("Hazelcast map", "lost", false, HazelcastFindings::map),
                new Finding("jgroups-raft", "not linearizable", true, JGroupsRaftFinding::staleRead),
                new Finding("Kafka", "unexpected", true, KafkaFinding::abortedRead));
    }

    static Stream<Finding> fixedFindings() {
        return findings().filter(Finding::isFixed);
    }

    @ParameterizedTest
    @MethodSource("findings")
    @EnabledIfSystemProperty(named = "jepsen.reported", matches = "true")
    void theReportedReleaseHasTheAnomaly(Finding finding) {
        assertThat(firstFailure(finding, MOST_SEEDS)).get().extracting(Throwable::getMessage).asString()
                .startsWith(finding.anomaly + ": ");
    }

    @ParameterizedTest
    @MethodSource("fixedFindings")
    @DisabledIfSystemProperty(named = "jepsen.reported", matches = "true")
    void theFixedReleasePasses(Finding finding) {
        assertThat(firstFailure(finding, PASSING_SEEDS)).isEmpty();
    }

    private static Optional<Throwable> firstFailure(Finding finding, int seeds) {
        var start = cpuTime();
        var failed = LongStream.range(0, seeds)
                .mapToObj(seed -> Simulator.seed(seed).timeLimit(TIME_LIMIT).result(finding.test))
                .filter(run -> !run.passed()).findFirst();
        System.out.println("RESULT " + finding + ": "
                + failed.map(run -> "seed " + run.seed() + " fails").orElse(seeds + " seeds pass")
                + ", " + cpuTime().minus(start).toMillis() + " ms of CPU time");
        return failed.flatMap(RunResult::failure);
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
