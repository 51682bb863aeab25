package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Hunt;
import dev.detsim.tests.bugs.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills and pauses strike in the middle of some work, and not only while a node waits. */
class AimedFaultsTest {
    private static final int SEEDS = 20;
    private static final Path ONE = Path.of("one");
    private static final Path OTHER = Path.of("other");
    @TempDir
    private Path directory;

    /** Two files that belong together are written one after the other. */
    @Test
    void killBetweenTwoWritesIsFound() {
        assertThat(killed("two files", () -> {
            Crew.check(read(ONE).equals(read(OTHER)), "one file is newer than the other");
            for (int i = 0; true; i++) {
                write(ONE, i);
                write(OTHER, i);
                Thread.sleep(20);
            }
        }).finds(SEEDS)).isTrue();
    }

    /** The same number twice in one file, which takes the place of the old one at once. */
    @Test
    void oneWriteSurvivesEachKill() {
        assertThat(killed("one file", () -> {
            String[] both = read(ONE).split(",");
            Crew.check(both[0].equals(both[both.length - 1]), "half of the file is newer");
            for (int i = 0; true; i++) {
                write(ONE, i + "," + i);
                Thread.sleep(20);
            }
        }).failing(SEEDS)).isEmpty();
    }

    private static Hunt killed(String name, Program writer) {
        return new Hunt(name, sim -> {
            Node node = sim.node("writer").main(writer::run).start();
            sim.faults(Faults.swarm().only(FaultKind.KILL).quorum(0).pace(Duration.ofMillis(30), Duration.ofMillis(30)),
                    List.of(node));
            Thread.sleep(Duration.ofSeconds(5));
        });
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "0";
    }

    private static void write(Path file, Object text) throws IOException {
        Path next = Files.writeString(Path.of("next"), text.toString());
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** A kill that waits for an effect lets all those before it happen. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7})
    void strikesJustBeforeTheEffect(int effect) throws IOException {
        Path plan = Files.writeString(directory.resolve("plan"),
                "faults listed\nfault kill writer at 1s effect " + effect + " for 2s\n");
        Simulator.plan(plan).run(sim -> assertThat(directoriesAfterTheKill(sim)).isEqualTo(effect - 1));
    }

    private static int directoriesAfterTheKill(Sim sim) throws Exception {
        Node writer = sim.node("writer").main(() -> {
            Thread.sleep(Duration.ofMillis(1_500));
            for (int i = 0; i < 10; i++) {
                Files.createDirectory(Path.of("made-" + i));
            }
        }).start();
        sim.faults(Faults.swarm().quorum(0), List.of(writer));
        Thread.sleep(Duration.ofMillis(3_100));
        return writer.call(() -> {
            try (var files = Files.list(Path.of(""))) {
                return (int) files.filter(file -> file.toString().startsWith("made-")).count();
            }
        });
    }
}
