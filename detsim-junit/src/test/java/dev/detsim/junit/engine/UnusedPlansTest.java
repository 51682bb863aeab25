package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectIteration;

import dev.detsim.core.run.Worlds;
import dev.detsim.tests.composed.JupiterSamples;
import dev.detsim.tests.junit.Samples;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A saved plan that no test would run gets a warning. A plan for a test that is merely not selected gets none. */
class UnusedPlansTest {
    private static final String OUTCOMES = "dev.detsim.tests.junit.Samples$Outcomes";
    private static final String SELLS = "dev.detsim.tests.composed.JupiterSamples$Parameterized.sells";
    private final Bench bench = new Bench();

    @TempDir
    private Path parent;

    @BeforeEach
    void nameTheCorpus() throws IOException {
        bench.parameters.put("detsim.corpus", Files.createDirectory(parent.resolve("corpus")).toString());
        bench.parameters.put("detsim.seeds", "1");
    }

    private Path save(String name, String test) throws IOException {
        var file = parent.resolve("corpus").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "format 5\nseed 7\ntest " + test + "\n");
    }

    private List<String> warnings() {
        return bench.messages(Platform.method(Samples.Outcomes.class, "passes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {OUTCOMES + ".oldName", OUTCOMES + "Old.passes", "Samples$Outcomes.passes", "Gone",
        OUTCOMES + ".passes+oldName", OUTCOMES + ".oldName[a.b]", "Gone/" + OUTCOMES + ".passes",
        OUTCOMES + ".passes[2]"})
    void aPlanForAMissingTestIsNamed(String test) throws IOException {
        var plan = save("plan.txt", test);

        assertThat(warnings()).singleElement().asString().contains(plan + " matches no test", "[" + test + "]");
    }

    @ParameterizedTest
    @ValueSource(strings = {OUTCOMES, OUTCOMES + ".chosen", OUTCOMES + ".chosen+skipsAll+*", SELLS + "[2]",
        OUTCOMES + ".chosen[a label.with dots]", "dev.detsim.tests.junit.Samples.chosen"})
    void aPlanForATestThatIsNotSelectedIsNot(String test) throws IOException {
        save("plan.txt", test);

        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan.TXT", "orders/plan.txt", "a/b/plan.txt", "plan", "plan.txt.orig"})
    void aMisplacedPlanIsNamed(String name) throws IOException {
        var plan = save(name, OUTCOMES + ".passes");

        assertThat(warnings()).singleElement().asString().contains(plan + " never runs");
    }

    @Test
    void otherFilesAreIgnored() throws IOException {
        save("README.md", "Gone");
        Files.createFile(parent.resolve("corpus/.gitkeep"));

        assertThat(warnings()).isEmpty();
    }

    @Test
    void aMisspelledDirectoryIsNamedOnce() {
        bench.parameters.put("detsim.corpus", parent.resolve("corups").toString());
        warnings();

        assertThat(warnings()).singleElement().asString().contains(parent.resolve("corups") + "], but there is no such",
                "did you mean [" + parent.resolve("corpus") + "]");
    }

    @Test
    @Tag("slow")
    void onlyThePlansOfMissingInvocationsAreNamed() throws IOException {
        save("not-selected.txt", SELLS + "[2]");
        var removed = save("removed.txt", SELLS + "[3]");
        var older = save("without-number.txt", SELLS);
        bench.runner = Worlds::run;
        bench.parameters.put("detsim.races", "off");

        assertThat(bench.messages(selectIteration(Platform.method(JupiterSamples.Parameterized.class, "sells"), 0)))
                .satisfiesExactly(first -> assertThat(first).contains(removed + " matches no test"),
                        second -> assertThat(second).contains(older + " matches no test"));
    }

    /** The file is sparse, and too large for any test to read. */
    @Test
    void aHugePlanOfAnotherTestIsNotRead() throws IOException {
        try (var plan = new RandomAccessFile(save("huge.txt", OUTCOMES + ".chosen").toFile(), "rw")) {
            plan.setLength(200 << 20);
        }

        assertThat(warnings()).isEmpty();
        assertThat(bench.seeds()).containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theTestIsFoundAtTheEndOfALongPlan(Charset encoding) throws IOException {
        var comments = "\uFEFF" + "# a comment\n".repeat(30_000);
        Files.write(parent.resolve("corpus/own.txt"),
                (comments + "seed 3\ntest " + OUTCOMES + ".passes").getBytes(encoding));
        Files.write(parent.resolve("corpus/other.txt"),
                (comments + "seed 4\ntest " + OUTCOMES + ".chosen").getBytes(encoding));

        assertThat(warnings()).isEmpty();
        assertThat(bench.seeds()).containsExactly(3L, 0L);
    }
}
