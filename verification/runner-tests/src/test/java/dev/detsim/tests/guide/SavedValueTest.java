package dev.detsim.tests.guide;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

class SavedValueTest {
    private static final Path FILE = Path.of("value");
    private volatile boolean isConfirmed;

    @Simulation(enumerate = "faults")
    void survivesACrashAtAnyPoint(Sim sim) throws Exception {
        Node store = sim.node("store").main(() -> {
            if (isConfirmed || Files.exists(FILE)) {
                assertEquals("42", Files.readString(FILE));
            }
            save("42");
            isConfirmed = true;
            Thread.sleep(Long.MAX_VALUE);
        }).start();
        sim.faults(Faults.swarm().only(FaultKind.KILL, FaultKind.POWER_OFF), List.of(store));
        sim.eventually("the value is saved", Duration.ofMinutes(1), () -> isConfirmed);
    }

    private static void save(String value) throws IOException {
        Path next = Files.writeString(Path.of("value.next"), value, CREATE, TRUNCATE_EXISTING, WRITE, DSYNC);
        Files.move(next, FILE, ATOMIC_MOVE);
        try (var directory = FileChannel.open(Path.of("."))) {
            directory.force(true); // makes the new file name durable
        }
    }
}
