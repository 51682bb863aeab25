package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The checks of {@link EachServerTest} find three bugs that hide behind a healthy majority, or behind faults that end by themselves. */
class ServerBugTest {
    private static final int SEEDS = 200;
    /** The seeds for which a stall must stay hidden without a minority failure. */
    private static final int CONTROL_SEEDS = 20;

    /** A planted bug, with the beginning of the failure that must reveal it. */
    enum Bug {
        FOLLOWER_NEVER_CATCHES_UP("a server has not caught up after the faults: [n"),
        DEPOSED_LEADER_SERVES_READS("not linearizable"),
        COMMIT_NEEDS_ALL_SERVERS("a server does not answer while a minority is broken: [n");

        private final String failure;

        Bug(String failure) {
            this.failure = failure;
        }

        List<SourceEdit> edits() {
            return switch (this) {
                case FOLLOWER_NEVER_CATCHES_UP ->
                    List.of(new SourceEdit("core/Progress", "Math.min(nextIndex - 1, reply.index())", "nextIndex"));
                case DEPOSED_LEADER_SERVES_READS -> List.of(
                        new SourceEdit("core/Leader", "core.takesPart() && hearsMajority(now)", "core.takesPart()"),
                        new SourceEdit("core/VolatileState", "long lastApplied() {",
                                "Outcome read(Command get) { return stateMachine.apply(0, get); } long lastApplied() {"),
                        new SourceEdit("core/RaftCore", "role.propose(command, client);",
                                """
                                        if (role instanceof Leader && state.log().termAt(commitIndex()) == state.currentTerm()
                                                && command instanceof Command.InSession(_, _, dev.detsim.samples.raft.kv.Operation.Get _)) {
                                            client.accept(new ProposalResult.Applied(progress.read(command)));
                                        } else {
                                            role.propose(command, client);
                                        }"""));
                case COMMIT_NEEDS_ALL_SERVERS ->
                    List.of(new SourceEdit("core/CommitRule", "(sorted.length - 1) / 2", "0"));
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void editsStillFitTheSource(Bug bug) throws IOException {
        for (var edit : bug.edits()) {
            assertThat(edit.source()).isNotEmpty();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void isFound(Bug bug, @TempDir Path classes) throws Exception {
        SourceEdit.compile(bug.edits(), classes);

        var lines = AnotherJvm.of(ServerBugTest.class, bug.name()).withAgent()
                .classPath(classes + File.pathSeparator + System.getProperty("java.class.path")).run().succeeded()
                .stream()
                .filter(line -> line.startsWith("result: ")).toList();

        System.out.println(bug + ": " + lines);
        assertThat(lines).singleElement().asString().contains(bug.failure);
    }

    /** Prints the first seed that has the expected failure, and each control seed that fails. */
    public static void main(String[] args) {
        var bug = Bug.valueOf(args[0]);
        SimBody body = bug == Bug.FOLLOWER_NEVER_CATCHES_UP ? sim -> new EachServerTest().eachServerCatchesUp(sim)
                : sim -> new EachServerTest().theMajorityWorksAlone(sim);
        failures(SEEDS, body).filter(line -> line.contains(bug.failure)).limit(1).forEach(System.out::println);
        failures(bug == Bug.COMMIT_NEEDS_ALL_SERVERS ? CONTROL_SEEDS : 0, EachServerTest::withoutMinorityFailure)
                .forEach(System.out::println);
    }

    private static Stream<String> failures(int seeds, SimBody body) {
        return LongStream.range(0, seeds)
                .mapToObj(seed -> Simulator.seed(seed).timeLimit(Duration.ofSeconds(60)).result(body))
                .flatMap(run -> run.failure().map(failure -> "result: seed " + run.seed() + " " + failure).stream());
    }
}
