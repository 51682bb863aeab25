package dev.detsim.tests.rewriting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.RewriteGaps;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.jvm.AnotherJvm;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run that does not look for races has the same result in a JVM with the race detector's hooks as in a JVM without them. */
@Tag("slow")
class RaceInstrumentationTest {
    private static final int SEEDS = 12;
    private static final String RACE_GAP = "gap the race detector ";
    private static List<String> without = List.of();
    private static List<String> with = List.of();

    @BeforeAll
    static void runInBothJvms() throws Exception {
        without = observe(false);
        with = observe(true);
    }

    private static List<String> observe(boolean seesRaces) throws Exception {
        return AnotherJvm.of(RaceInstrumentationTest.class).withAgent().options("-Ddev.detsim.seesRaces=" + seesRaces)
                .run().succeeded();
    }

    @Test
    void nullPointerExceptionsAreEqual() {
        assertThat(equalLines("NullScenarios.")).allMatch(line -> line.contains("NullPointerException"))
                .anyMatch(line -> line.contains("because \"this.next.next.text\" is null"))
                .anyMatch(line -> line.contains("because \"<local1>.next\" is null"));
    }

    @Test
    void methodReferencesHaveEqualFramesAndSchedulingPoints() {
        equalLines("ReferenceScenarios.");
    }

    @Test
    void codeNearTheLimitsKeepsItsSchedulingPoints() {
        assertThat(equalLines("LimitScenarios.")).allMatch(line -> line.contains(" passed "));
    }

    /** Only the interpreter makes each hook a call that can overflow. */
    @Test
    void anOverflowLeavesSynchronizedBlocks() throws Exception {
        var jvm = AnotherJvm.of(OverflowScenarios.class).withAgent().options("-Ddev.detsim.seesRaces=true", "-Xint",
                "-Xss512k");
        assertThat(lines(jvm.limit(Duration.ofMinutes(5)).run().succeeded(), "overflow ")).isNotEmpty()
                .allMatch(line -> line.endsWith("StackOverflowError"));
    }

    @Test
    void onlyTheGapsOfTheDetectorDiffer() {
        assertThat(lines(with, "gap ")).filteredOn(line -> !line.startsWith(RACE_GAP))
                .containsExactlyElementsOf(lines(without, "gap "));
        assertThat(lines(with, RACE_GAP)).satisfiesExactlyInAnyOrder(
                gap -> assertThat(gap).contains("no accesses").endsWith("limit.Constants"),
                gap -> assertThat(gap).contains("no accesses").endsWith("limit.Plain.large"),
                gap -> assertThat(gap).contains("no synchronization").endsWith("limit.Volatile.large"));
    }

    private static List<String> equalLines(String prefix) {
        assertThat(lines(with, prefix)).isNotEmpty().containsExactlyElementsOf(lines(without, prefix));
        return lines(with, prefix);
    }

    private static List<String> lines(List<String> all, String prefix) {
        return all.stream().filter(line -> line.startsWith(prefix)).toList();
    }

    /** Runs each non-private instance method of the scenario classes in some worlds, and prints the results. */
    public static void main(String[] args) {
        for (Class<?> type : List.of(NullScenarios.class, ReferenceScenarios.class, LimitScenarios.class)) {
            Stream.of(type.getDeclaredMethods())
                    .filter(method -> (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0)
                    .sorted(Comparator.comparing(Method::getName)).forEach(RaceInstrumentationTest::print);
        }
        RewriteGaps.all().forEach(gap -> System.out.println("gap " + gap.replace('\n', ' ')));
    }

    private static void print(Method scenario) {
        for (int seed = 0; seed < SEEDS; seed++) {
            var result = Worlds.run(RunOptions.of(seed), _ -> {
                try {
                    scenario.invoke(scenario.getDeclaringClass().getDeclaredConstructor().newInstance());
                } catch (InvocationTargetException e) {
                    throw new AssertionError(describe(e.getCause()));
                }
            });
            System.out.printf("%s.%s %s after %d steps and %d ns, hash %x%n",
                    scenario.getDeclaringClass().getSimpleName(), scenario.getName(),
                    result.failure().map(Throwable::getMessage).orElse("passed"), result.steps(), result.nanos(),
                    result.hash());
        }
    }

    private static String describe(@Nullable Throwable thrown) {
        return thrown == null ? "" : thrown + " " + Stream.of(thrown.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().contains("reflect")).toList() + describe(thrown.getCause());
    }
}
