package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A plan may name the moment of a fault by the code that the program has come to, which outlives changes elsewhere. */
class PlacesTest {
    private static final String SAVE = PlacesTest.class.getName() + ".save";
    private static final String BY_PLACE = "before rename 4 in " + SAVE + " for 1s";
    /** The same moment, as long as nothing else has an effect on the disk. */
    private static final String BY_NUMBER = "at 0.005s effect 6 for 1s";

    private static RunResult run(String moment, SimBody body) {
        var plan = PlanText.parse("seed 3\nfaults listed\nfault kill server " + moment + "\nhold-ups none\n");
        return Worlds.run(RunOptions.of(plan).recorded(), body);
    }

    /** Fails if its server is killed between two files that belong together. */
    private static void store(Sim sim) throws Exception {
        store(sim, () -> {
        });
    }

    /** The program after a change that has nothing to do with the mistake. */
    private static void changed(Sim sim) throws Exception {
        store(sim, () -> {
            Files.writeString(Path.of("log"), "saves");
            Files.writeString(Path.of("time"), "now");
        });
    }

    private static void store(Sim sim, Change change) throws Exception {
        var server = sim.node("server").main(() -> serve(change)).start();
        sim.faults(Faults.swarm().quorum(0), List.of(server));
        Thread.sleep(5_000);
        sim.heal();
    }

    /** Something else that the program does. */
    private interface Change {
        void make() throws IOException;
    }

    private static void serve(Change change) throws Exception {
        if (Files.exists(Path.of("b"))) {
            assertThat(Files.readString(Path.of("b"))).isEqualTo(Files.readString(Path.of("a")));
        }
        for (int i = 0; i < 10; i++) {
            change.make();
            save(Path.of("a"), i);
            save(Path.of("b"), i);
            Thread.sleep(10);
        }
    }

    private static void save(Path file, int value) throws IOException {
        var next = Path.of(file + ".new");
        Files.writeString(next, "value " + value);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void outlivesAnotherEffectBefore() {
        assertThat(run(BY_PLACE, PlacesTest::store).failure()).isPresent();
        assertThat(run(BY_PLACE, PlacesTest::changed).failure()).isPresent();
    }

    /** The twin, which does not: so the test above shows something. */
    @Test
    void aNumberOfEffectsDoesNot() {
        assertThat(run(BY_NUMBER, PlacesTest::store).failure()).isPresent();
        assertThat(run(BY_NUMBER, PlacesTest::changed).failure()).isEmpty();
    }

    @Test
    void theRecordNamesThePlaceOfANumber() {
        assertThat(run(BY_NUMBER, PlacesTest::store).recording().strikes()).singleElement().satisfies(strike -> {
            assertThat(strike.listed().line()).isEqualTo("fault kill server " + BY_NUMBER);
            assertThat(strike.byPlace().line()).startsWith("fault kill server before rename 4 in " + SAVE + " for 0.");
            assertThat(strike.words()).startsWith("rename b.new -> b at " + SAVE + "(PlacesTest.java:");
        });
        assertThat(run(BY_PLACE, PlacesTest::store).recording().strikes()).extracting(strike -> strike.listed().line())
                .containsExactly("fault kill server " + BY_PLACE);
    }

    /** A test that passes since the fault no longer strikes would look mended. */
    @Test
    void aPlaceThatIsGoneFailsTheRun() {
        var gone = "before rename 4 in com.example.Store.save for 1s";
        assertThat(run(gone, PlacesTest::store).failure()).get().asString().contains("the plan has [fault kill server "
                + gone + "], but the run never reached that place: expected a place of this run, such as rename in "
                + SAVE);
        assertThat(run("before rename 99 in " + SAVE + " for 1s", PlacesTest::store).failure()).get()
                .asString()
                .contains("], but the run reached that place only 20 times: expected a place of this run, such as");
    }
}
