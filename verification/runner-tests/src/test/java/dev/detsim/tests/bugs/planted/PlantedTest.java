package dev.detsim.tests.bugs.planted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Sim;
import dev.detsim.tests.LongTest;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/**
 * Each mistake is found with the settings that everybody has, its report names the cause, and the plan that it leaves has few events and fails
 * each time.
 */
@Tag("slow")
class PlantedTest {
    private static final int MOST_EVENTS = 8;
    private static final int TIMES = 10;
    /** What it says if its time was not enough to find the fewest. */
    private static final String NO_TIME = "shrinking ran out of time";
    /** A fault or a hold-up of a member; which one depends on the seed. */
    private static final String OF_A_MEMBER = "\nMinimal trigger: .*\n(  .*\n)*?  .*\\bn[123]\\b";
    @TempDir
    private Path directory;

    /** Names of mistakes, and what their reports have to say. */
    static Stream<Arguments> all() {
        return Stream.of(
                Arguments.of("forgets", OF_A_MEMBER),
                Arguments.of("answersFirst",
                        OF_A_MEMBER),
                Arguments.of("ignoresLostMembers", OF_A_MEMBER),
                Arguments.of("takesItAgain",
                        " test/main +times out waiting for bytes from n[123]:7000 "),
                Arguments.of("deletesFirst", "unlink till\n(.*rename.*\n)?.* shop +(loses power|is killed)"),
                Arguments.of("bytesNotForced",
                        "Recovery: till has old data or zeros in bytes .*the file was not fsynced"),
                Arguments.of("nameNotForced",
                        "Recovery: till is the old file again: .*directory .* was not fsynced"),
                Arguments.of("twoFiles",
                        "rename sum.new -> sum\n(.*(fsync|till.new).*\n)*.* shop +(loses power|is killed)"),
                Arguments.of("locksBackwards", "Wait cycle: "),
                Arguments.of("looksThenTakes",
                        "free.isEmpty\\(\\) returns false(.*\n)+.*free.remove\\(\\) returns (.*\n)+.*calls Desk#1.free.remove\\("),
                Arguments.of("losesBrokenLines", "2 more wait since .* in Object.wait at \\S*Desk.awaitFree"),
                Arguments.of("returnsBrokenLinesTwice", "(free.add\\(Desk.Line#\\d\\)).*\n.*\\1"));
    }

    /** The report; empty if it passes. */
    private static Optional<String> run(String mistake, Map<String, String> knobs) {
        return EngineTestKit.engine("detsim").selectors(selectMethod(Planted.class, mistake, Sim.class))
                .configurationParameters(knobs).execute().testEvents().finished().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(Throwable::toString).findFirst();
    }

    private void assertExplained(String mistake, String cause, int times) throws IOException {
        var plan = directory.resolve("plan.txt");
        assertThat(run(mistake, Map.of("detsim.planTo", plan.toString()))).get().asString().containsPattern(cause)
                .doesNotContain(NO_TIME).satisfies(report -> assertThat(report.lines()).hasSizeLessThanOrEqualTo(50));
        assertThat(Files.readAllLines(plan).stream().filter(line -> line.matches("(operation|fault|delay|turn) .*")))
                .hasSizeLessThanOrEqualTo(MOST_EVENTS);
        for (int i = 0; i < times; i++) {
            assertThat(run(mistake, Map.of("detsim.plan", plan.toString(), "detsim.explain", "0", "detsim.forks", "1")))
                    .as("run %d of its plan, in a new JVM", i + 1).isPresent();
        }
    }

    @SharesJvms
    @ParameterizedTest
    @MethodSource("all")
    void isExplained(String mistake, String cause) throws IOException {
        assertExplained(mistake, cause, 0);
    }

    @LongTest(quickForm = "isExplained")
    @ParameterizedTest
    @MethodSource("all")
    void isExplainedAndFailsTenTimesOfTen(String mistake, String cause) throws IOException {
        assertExplained(mistake, cause, TIMES);
    }

    /** Else the reports above would say nothing about the mistakes. */
    @ParameterizedTest
    @ValueSource(strings = {"rightOrders", "rightTill", "rightDesk"})
    void theRightProgramPasses(String program) {
        assertThat(run(program, Map.of("detsim.seeds", "20", "detsim.races", "off"))).isEmpty();
    }
}
