package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A register on three replicas, with majority reads and writes. A read must store the newest value at a majority before it returns. If it
 * does so in the background, a later read can return an older value, but only if a few messages are late while the others are not.
 */
class LateMessageTest {
    private static final List<String> REPLICAS = List.of("r1", "r2", "r3");
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** Stores a version if it is newer, and asks for the stored one. */
    private record Request(int id, int version) {
    }

    private record Reply(int id, int version) {
    }

    private static void serve(Mailbox mailbox) throws InterruptedException {
        int stored = 0;
        while (!Thread.interrupted()) {
            var letter = mailbox.receive(Request.class);
            stored = Math.max(stored, letter.message().version());
            mailbox.send(letter.from(), new Reply(letter.message().id(), stored));
        }
    }

    private static final class Client {
        private final Mailbox mailbox;
        private int id;

        Client(Mailbox mailbox) {
            this.mailbox = mailbox;
        }

        void sendToAll(int version) {
            var request = new Request(++id, version);
            REPLICAS.forEach(replica -> mailbox.send(replica, request));
        }

        /** Returns the newest version that a majority reports. */
        int askMajority(int version) throws InterruptedException {
            var replies = new TreeMap<String, Integer>();
            sendToAll(version);
            while (replies.size() < 2) {
                try {
                    var letter = mailbox.receive(Reply.class, TIMEOUT);
                    if (letter.message().id() == id) {
                        replies.put(letter.from(), letter.message().version());
                    }
                } catch (TimeoutException _) {
                    sendToAll(version);
                }
            }
            return Collections.max(replies.values());
        }
    }

    private static void read(Client client, boolean waitsForRepair, AtomicInteger newestRead)
            throws InterruptedException {
        while (!Thread.interrupted()) {
            int before = newestRead.get();
            int version = client.askMajority(0);
            if (waitsForRepair) {
                client.askMajority(version);
            } else {
                client.sendToAll(version);
            }
            assertThat(version).as("a read after another").isGreaterThanOrEqualTo(before);
            newestRead.accumulateAndGet(version, Math::max);
            Thread.sleep(ThreadLocalRandom.current().nextInt(100));
        }
    }

    private static void write(Client client) throws InterruptedException {
        for (int version = 1; !Thread.interrupted(); version++) {
            client.askMajority(version);
            Thread.sleep(ThreadLocalRandom.current().nextInt(100));
        }
    }

    private static void run(Sim sim, boolean waitsForRepair) throws InterruptedException {
        var replicas = REPLICAS.stream().map(name -> sim.node(name).main(() -> serve(sim.network().mailbox())).start())
                .toList();
        var newestRead = new AtomicInteger();
        sim.node("writer").main(() -> write(new Client(sim.network().mailbox()))).start();
        for (var reader : sim.nodes("reader", 2)) {
            reader.main(() -> read(new Client(sim.network().mailbox()), waitsForRepair, newestRead)).start();
        }
        sim.faults(Faults.swarm().without(FaultKind.KILL, FaultKind.POWER_OFF), replicas);
        Thread.sleep(5000);
    }

    private static Stream<RunResult> failures(boolean waitsForRepair, int seeds) {
        return LongStream.range(0, seeds).mapToObj(seed -> Simulator.seed(seed).result(sim -> run(sim, waitsForRepair)))
                .filter(run -> !run.passed());
    }

    @Test
    void aRepairInTheBackgroundIsFound() {
        assertThat(failures(false, 1000).findFirst().orElseThrow().failure().orElseThrow())
                .hasStackTraceContaining("a read after another");
    }

    /** About 28 of 1,000 seeds fail, which is 2.5 standard deviations above the bound. */
    @Tag("slow")
    @Test
    void aRepairInTheBackgroundIsFoundOften() {
        assertThat(failures(false, 1000).limit(15)).hasSize(15).allSatisfy(
                run -> assertThat(run.failure().orElseThrow()).hasStackTraceContaining("a read after another"));
    }

    @Tag("slow")
    @Test
    void aReadThatWaitsForItsRepairPasses() {
        assertThat(failures(true, 100)).isEmpty();
    }
}
