package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.junit.host.SimulationMethod;
import dev.detsim.runner.common.FileNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No two tests share a file, even where case is ignored. */
class FileNamesTest {
    private static final int TESTS = 7;
    private final Bench bench = new Bench();

    @TempDir
    private Path directory;

    @SuppressWarnings("UnicodeInCode") // These names are the input of the test.
    static class Names {
        @Simulation(seeds = 2)
        void 注文() {
            throw new AssertionError("orders");
        }

        @Simulation(seeds = 2)
        void 支払() {
            throw new AssertionError("payments");
        }

        @Simulation(seeds = 2)
        void pays() {
            throw new AssertionError("without a parameter");
        }

        @Simulation(seeds = 2)
        void pays(Sim sim) {
            throw new AssertionError("with a parameter " + sim.seed());
        }

        @Simulation(seeds = 2)
        void logIn() {
            throw new AssertionError("upper case");
        }

        @Simulation(seeds = 2)
        void login() {
            throw new AssertionError("lower case");
        }

        @Simulation(seeds = 2)
        void plain() {
            throw new AssertionError("plain");
        }
    }

    private static List<SimulationMethod> subjects() {
        return Simulations.in(TestClass.of(Names.class)).map(test -> new SimulationMethod(Names.class, test.method()))
                .toList();
    }

    @Test
    void namesDifferAndOnlyAmbiguousOnesGetAHash() {
        assertThat(subjects().stream().map(FileNames::of).map(name -> name.toLowerCase(Locale.ROOT))).hasSize(TESTS)
                .doesNotHaveDuplicates().filteredOn(name -> !name.matches("[\\w.]+_[0-9a-f]{12}"))
                .containsExactly("dev.detsim.junit.engine.filenamestest.names.plain");
    }

    /** "Aa" and "BB" have the same {@code hashCode}. */
    @Test
    void punctuationAndLengthDoNotMergeNames() {
        var subject = subjects().getFirst();
        var names = Stream.of("T.a b", "T.a_b", "T.a,b", "T.a$b", "T$a.b", "T.a(int)[1]", "T.a(int)(1)",
                "T." + "x".repeat(300) + "Aa", "T." + "x".repeat(300) + "BB");
        assertThat(names.map(name -> FileNames.of(subject, name))).doesNotHaveDuplicates()
                .allMatch(name -> name.length() < 200);
    }

    @Test
    void aReplayScriptNamesItsOverload() {
        assertThat(subjects().stream().map(SimulationMethod::replayed)).doesNotHaveDuplicates();
    }

    @Test
    void eachTestKeepsItsOwnPlan() {
        bench.parameters.put("detsim.corpus", directory.toString());
        bench.run(selectClass(Names.class));
        assertThat(directory.toFile().list()).hasSize(TESTS);
        bench.run(selectClass(Names.class));
        assertThat(bench.err().lines().filter(line -> line.endsWith("ran 1 plan from the corpus, 1 failed")))
                .hasSize(TESTS);
    }

    @Test
    void eachTestKeepsItsOwnResults() {
        bench.parameters
                .putAll(Map.of("detsim.shards", "1", "detsim.shard", "0", "detsim.results", directory.toString()));
        bench.run(selectClass(Names.class));
        bench.parameters.put("detsim.shard", "merge");
        var failures = bench.run(selectClass(Names.class)).testEvents().failed().list();
        assertThat(failures).hasSize(TESTS).allMatch(event -> event.toString().contains("seed 0 failed: "));
    }
}
