package com.example.lessons;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Lesson 6: a fault at every operation. A program moves a message from an inbox to an archive, once.
 *
 * <p>{@code mvn test -Dtest=Lesson6Everywhere} runs both tests. Expect {@code broken} to fail and {@code fixed} to pass.
 */
class Lesson6Everywhere {
    private static final Path INBOX = Path.of("inbox");
    private static final Path ARCHIVE = Path.of("archive");

    @Simulation(enumerate = "faults")
    void broken(Sim sim) throws Exception {
        archive(sim, () -> {
            String message = Files.readString(INBOX);
            Files.delete(INBOX);
            Files.writeString(ARCHIVE, message);
        });
    }

    @Simulation(enumerate = "faults")
    void fixed(Sim sim) throws Exception {
        archive(sim, () -> Files.move(INBOX, ARCHIVE, ATOMIC_MOVE));
    }

    private static void archive(Sim sim, Node.Main move) throws Exception {
        Node mail = sim.node("mail").main(() -> {
            if (Files.exists(INBOX)) {
                move.run();
            }
            Thread.sleep(Long.MAX_VALUE);
        }).start();
        Thread.sleep(10);
        mail.call(() -> Files.writeString(INBOX, "hello"));
        mail.restart();
        sim.faults(Faults.swarm().only(FaultKind.KILL), List.of(mail));
        Thread.sleep(100);
        sim.heal();
        Thread.sleep(100);
        assertEquals("hello", mail.call(Lesson6Everywhere::archived));
    }

    private static String archived() throws IOException {
        return Files.exists(ARCHIVE) ? Files.readString(ARCHIVE) : "nothing";
    }
}
