package dev.detsim.tests.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.trace.Omission;
import dev.detsim.workload.UniqueIdWorkload;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A leader that resends forever is slowed down during a late recovery. An exchange that gets somewhere is not. */
@Tag("slow")
class ResendTest {
    private static final int PORT = 7000;
    private static final int LENGTH = 32;
    /** Enough round trips to be throttled, if they are resends. */
    private static final long ENTRIES = 3_000;

    private final AtomicBoolean isUp = new AtomicBoolean();
    private final AtomicLong roundTrips = new AtomicLong();

    /** What the follower writes to its disk. */
    enum Storage {
        NOTHING, ONLY_DURING_FAULTS, SOME_ENTRIES
    }

    /** Sends a message, and waits for its echo. */
    interface Call {
        void send(byte[] message) throws IOException;
    }

    enum Transport {
        TCP {
            @Override
            void echo(Call onMessage) throws IOException {
                try (var port = new ServerSocket(PORT); var socket = port.accept()) {
                    var in = socket.getInputStream();
                    for (byte[] message = in.readNBytes(LENGTH); message.length > 0; message = in.readNBytes(LENGTH)) {
                        onMessage.send(message);
                        socket.getOutputStream().write(message);
                    }
                }
            }

            @Override
            Call connect(InetAddress host) throws IOException {
                var socket = new Socket(host, PORT);
                return message -> {
                    socket.getOutputStream().write(message);
                    new DataInputStream(socket.getInputStream()).readFully(message);
                };
            }
        },
        UDP {
            @Override
            void echo(Call onMessage) throws IOException {
                try (var socket = new DatagramSocket(PORT)) {
                    for (var packet = new DatagramPacket(new byte[LENGTH], LENGTH);; socket.send(packet)) {
                        socket.receive(packet);
                        onMessage.send(packet.getData());
                    }
                }
            }

            @Override
            Call connect(InetAddress host) throws IOException {
                var socket = new DatagramSocket();
                return message -> {
                    var packet = new DatagramPacket(message, LENGTH, new InetSocketAddress(host, PORT));
                    socket.send(packet);
                    socket.receive(packet);
                };
            }
        };

        abstract void echo(Call onMessage) throws IOException;

        abstract Call connect(InetAddress host) throws IOException;
    }

    private static byte[] entry(long callId, long data) {
        return ByteBuffer.allocate(LENGTH).putLong(callId).put("append entry".getBytes(UTF_8)).putLong(data).array();
    }

    private static void writeLog(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            Files.writeString(Path.of("/tmp/log"), "entry " + i);
        }
    }

    /** After the faults, a leader makes so many round trips, each after a pause. The workload's operations fail until then. */
    private SimBody exchange(Transport transport, Storage storage, long count, Duration pause,
            LongFunction<byte[]> messages) {
        return sim -> {
            isUp.set(false);
            roundTrips.set(0);
            sim.faults(Faults.swarm().only(FaultKind.CLOCK_JUMP), sim.nodes("idle", 3));
            sim.node("follower").main(() -> {
                writeLog(storage == Storage.NOTHING ? 0 : 50);
                transport.echo(_ -> writeLog(storage == Storage.SOME_ENTRIES && roundTrips.get() % 300 == 0 ? 1 : 0));
            }).start();
            sim.node("leader").main(() -> {
                writeLog(50);
                TimeUnit.SECONDS.sleep(11);
                var call = transport.connect(InetAddress.getAllByName("follower")[0]);
                while (roundTrips.incrementAndGet() < count) {
                    call.send(messages.apply(roundTrips.get()));
                    TimeUnit.NANOSECONDS.sleep(pause.toNanos());
                }
                isUp.set(true);
            }).start();
            var next = new AtomicLong();
            new UniqueIdWorkload(_ -> () -> {
                if (!isUp.get()) {
                    throw new IOException("the follower has not caught up");
                }
                return next.incrementAndGet();
            }).run(sim);
        };
    }

    private static List<String> throttled(RunResult run) {
        return Omission.FULL_SPEED.subjects(run.counters().keySet());
    }

    private static void assertPassesAtFullSpeed(SimBody body) {
        assertThat(throttled(Simulator.seed(0).run(body))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anEndlessResendFailsAfterFewerRoundTrips(Transport transport) {
        var run = Simulator.seed(0).result(
                exchange(transport, Storage.ONLY_DURING_FAULTS, Long.MAX_VALUE, Duration.ZERO,
                        id -> entry(id, id % 2)));

        assertThat(run.failure()).get().asString().contains("too few operations succeeded");
        assertThat(throttled(run)).containsExactly("follower", "leader");
        assertThat(roundTrips.get()).as("round trips, of 23,000 at full speed").isLessThan(5_000);
    }

    @Test
    void aThrottledExchangeCanStillEndInTimeAndReplays() {
        SimBody body = exchange(Transport.TCP, Storage.ONLY_DURING_FAULTS, ENTRIES, Duration.ZERO, id -> entry(id, 0));
        var run = Simulator.seed(0).run(body);

        assertThat(throttled(run)).isNotEmpty();
        assertThat(Simulator.seed(0).run(body).hash()).isEqualTo(run.hash());
    }

    @ParameterizedTest
    @EnumSource
    void aCatchUpInMemoryWithNewDataRunsAtFullSpeed(Transport transport) {
        assertPassesAtFullSpeed(
                exchange(transport, Storage.ONLY_DURING_FAULTS, ENTRIES, Duration.ZERO, id -> entry(id, id)));
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTHING", "SOME_ENTRIES"})
    void equalEntriesRunAtFullSpeedUnlessTheFollowerHasStoppedWriting(Storage storage) {
        assertPassesAtFullSpeed(exchange(Transport.TCP, storage, ENTRIES, Duration.ZERO, id -> entry(id, 0)));
    }

    @Test
    void heartbeatsRunAtFullSpeed() {
        assertPassesAtFullSpeed(
                exchange(Transport.UDP, Storage.ONLY_DURING_FAULTS, ENTRIES, Duration.ofMillis(10),
                        id -> entry(id, 0)));
    }
}
