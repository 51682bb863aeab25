package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Programs come to the same in a world as on a plain JVM, and a seed is the same run whether its world is alone in the JVM or
 * one of eight, with each collector. All four JVMs are fresh: in that with eight worlds they meet in what a library does once.
 */
@Tag("slow")
class ProgramsTest {
    private static final String ENDING = Program.class.getSimpleName() + ".class";
    /** How many seeds the proof runs. */
    private static final int SEEDS = Integer.getInteger("programs.seeds", 200);
    /** With each build. */
    private static final List<String> QUICK = List.of("Thrift", "Logback", "Netty");

    /** All, or those that {@code -Dprograms=Derby,Lucene} names. */
    static List<String> programs() throws Exception {
        String named = System.getProperty("programs");
        return named == null ? all() : List.of(named.split(","));
    }

    private static List<String> all() throws Exception {
        Path classes = Path.of(Program.class.getResource(ENDING).toURI()).getParent();
        try (Stream<Path> files = Files.list(classes)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ENDING) && !name.equals(ENDING))
                    .map(name -> name.substring(0, name.length() - ENDING.length())).sorted().toList();
        }
    }

    @LongTest(quickForm = "aFewSeedsOfQuickProgramsAreTheSameRunsEverywhere")
    @ParameterizedTest
    @MethodSource("programs")
    void aSeedIsTheSameRunEverywhere(String program) throws Exception {
        assertSameEverywhere(List.of(program), SEEDS);
    }

    @Test
    void aFewSeedsOfQuickProgramsAreTheSameRunsEverywhere() throws Exception {
        assertSameEverywhere(QUICK, 3);
    }

    /** To save time, the programs share two JVMs and run two seeds each. Only the long test compares them with a plain JVM. */
    @Test
    void allOtherProgramsPassAndReplay() throws Exception {
        List<String> others = programs().stream().filter(program -> !QUICK.contains(program)).toList();
        // One after the other, so that the second JVM finds the rewritten classes in the agent's cache.
        List<List<ProgramRun>> runs =
                List.of(Jvm.worlds(1).runs(others, 2).call(), Jvm.worlds(2).runs(others, 2).call());
        assertThat(runs.get(0)).hasSize(2 * others.size());
        for (String program : others) {
            var own = runs.get(0).stream().filter(run -> run.program().equals(program)).toList();
            var known = KnownBugs.in(own);
            assertThat(IntStream.range(0, own.size()).filter(i -> !known.contains(i)).mapToObj(own::get)).isNotEmpty()
                    .allSatisfy(run -> assertThat(run.result()).as(program).isNotBlank()
                            .doesNotContain(ProgramRuns.FAILED, ProgramRuns.LEFTOVER));
        }
        assertThat(runs.get(1)).hasSameSizeAs(runs.get(0));
        // Lists only the runs that differ, because a build log may be cut short.
        assertThat(IntStream.range(0, runs.get(0).size()).filter(i -> !runs.get(0).get(i).equals(runs.get(1).get(i)))
                .mapToObj(i -> List.of(runs.get(0).get(i), runs.get(1).get(i)))).as("two worlds at once").isEmpty();
    }

    private static void assertSameEverywhere(List<String> programs, int seeds) throws Exception {
        var jvms = Stream.of(Jvm.plain(), Jvm.worlds(1), Jvm.worlds(8), Jvm.worlds(1, "-XX:+UseZGC"));
        List<List<ProgramRun>> runs = inAll(Stream.concat(jvms, Jvm.another()).toList(), programs, seeds);
        List<ProgramRun> alone = runs.get(1);
        assertThat(alone).hasSize(seeds * programs.size());
        var known = KnownBugs.in(alone);
        known.forEach(i -> System.out.println("known bug: " + alone.get(i)));
        assertThat(IntStream.range(0, alone.size())
                .mapToObj(i -> known.contains(i) ? runs.get(0).get(i) : alone.get(i).withoutHash())).as("a plain JVM")
                .isEqualTo(runs.get(0));
        assertThat(runs.get(2)).as("eight worlds at once").isEqualTo(alone);
        assertThat(runs.get(3)).as("another collector").isEqualTo(alone);
        assertThat(runs.subList(4, runs.size())).as("another kind of JVM").allSatisfy(
                other -> assertThat(other).isEqualTo(alone));
    }

    private static List<List<ProgramRun>> inAll(List<Jvm> jvms, List<String> programs, int seeds) throws Exception {
        List<List<ProgramRun>> runs = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(jvms.size())) {
            for (Future<List<ProgramRun>> run : pool
                    .invokeAll(jvms.stream().map(jvm -> jvm.runs(programs, seeds)).toList())) {
                runs.add(run.get());
            }
        }
        return runs;
    }
}
