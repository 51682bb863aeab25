package dev.detsim.tests.guide;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.CustomFault;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Examples of the how-to pages. {@link HowToExamplesTest} runs the simulations. */
@NullMarked
class HowToExamples {
    @Simulation(seeds = 100)
    void keepsASavedValue(Sim sim) throws Exception {
        Node store = sim.node("store").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        Path file = store.call(() -> save("42"));
        store.powerOff();
        store.restart();
        assertEquals("42", store.call(() -> Files.readString(file)));
    }

    static Path save(String value) throws IOException {
        Path file = Files.writeString(Path.of("value"), value, CREATE, WRITE, DSYNC);
        try (var directory = FileChannel.open(Path.of("."))) {
            directory.force(true); // makes the new file name durable
        }
        return file;
    }

    @Simulation(seeds = 10)
    void keepsOrdersSorted(Sim sim) throws Exception {
        var orders = new ArrayList<Integer>();
        for (int order : List.of(1, 2, 3)) {
            sim.operation("order " + order, () -> orders.add(order));
        }
        assertEquals(orders.stream().sorted().toList(), orders);
    }

    /** Is only compiled, because the jars are placeholders. */
    static void upgrade(Sim sim) {
        Path old = Path.of("target/versions/1.4/*");
        Path next = Path.of("target/versions/1.5/*");
        List<Node> servers = sim.nodes("server", 3);
        servers.forEach(server -> server.classPath(old).main("com.acme.Server").start());
        sim.faults(Faults.swarm(), servers,
                CustomFault.of("upgrade", server -> server.classPath(next).restart()),
                CustomFault.of("rollback", server -> server.classPath(old).restart()));
    }
}
