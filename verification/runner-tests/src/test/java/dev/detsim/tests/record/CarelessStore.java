package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Saves two files that belong together, one after the other: no test by its name, {@link PlaceOfAFaultTest} runs it. */
class CarelessStore {
    @Simulation(seeds = 200)
    void keepsBoth(Sim sim) throws Exception {
        var server = sim.node("server").main(CarelessStore::serve).start();
        sim.faults(Faults.swarm().only(FaultKind.KILL).quorum(0), List.of(server));
        Thread.sleep(10_000);
        sim.heal();
        Thread.sleep(100);
    }

    private static void serve() throws Exception {
        var a = Path.of("a");
        var b = Path.of("b");
        if (Files.exists(b)) {
            assertThat(Files.readString(b)).isEqualTo(Files.readString(a));
        }
        for (int i = 0; i < 100; i++) {
            save(a, i);
            save(b, i);
            Thread.sleep(100);
        }
    }

    private static void save(Path file, int value) throws IOException {
        var next = Path.of(file + ".new");
        Files.writeString(next, "value " + value);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
