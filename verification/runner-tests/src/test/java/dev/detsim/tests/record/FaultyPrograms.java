package dev.detsim.tests.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.workload.CounterWorkload;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.h2.security.CipherFactory;

/** Programs that fail after a crash or a network fault. */
final class FaultyPrograms {
    private static final int PORT = 7000;

    private FaultyPrograms() {
    }

    /** Recovery trusts a directory that compaction creates before it fills it. */
    static void earlyDirectory(Sim sim) throws Exception {
        var isDone = new AtomicBoolean();
        Node store = sim.node("store").main(() -> {
            Files.writeString(Path.of("pid"), "1");
            if (Files.exists(Path.of("newest"))) {
                assertThat(Files.exists(Path.of("newest", "data"))).isTrue();
            } else {
                compact();
            }
            isDone.set(true);
            new CountDownLatch(1).await();
        });
        sim.faults(Faults.swarm().only(FaultKind.KILL), List.of(store));
        store.start();
        sim.eventually("the compaction ends", Duration.ofMinutes(1), isDone::get);
    }

    private static void compact() throws IOException {
        Files.createDirectory(Path.of("newest"));
        Files.writeString(Path.of("progress"), "compacting");
        Files.writeString(Path.of("newest", "data"), "42");
    }

    /** The second process replaces a file that a power failure has damaged, but with a wrong value, which the third one reads. */
    static void overwrittenLoss(Sim sim) throws Exception {
        Node app = sim.node("app").main(() -> new CountDownLatch(1).await()).start();
        app.call(() -> Files.writeString(Path.of("state"), "42"));
        app.powerOff();
        app.restart();
        if (!app.call(FaultyPrograms::load).equals("42")) {
            app.call(() -> Files.move(Files.writeString(Path.of("next"), "7"), Path.of("state"),
                    StandardCopyOption.ATOMIC_MOVE));
        }
        app.kill();
        app.restart();
        assertThat(app.call(FaultyPrograms::load)).isEqualTo("42");
    }

    /** Recovery opens its journal for appending before it reads it, and gives a torn record to a library. */
    static void tornRecord(Sim sim) throws Exception {
        Node store = sim.node("store").main(() -> {
            try (var journal = FileChannel.open(Path.of("journal"), CREATE, WRITE, APPEND)) {
                recover();
                while (journal.isOpen()) {
                    journal.write(ByteBuffer.wrap("AES\n".getBytes(UTF_8)));
                    journal.force(false);
                    Thread.sleep(100);
                }
            }
        }).start();
        sim.faults(Faults.swarm().only(FaultKind.POWER_OFF), List.of(store));
        Thread.sleep(5_000);
    }

    private static void recover() throws IOException {
        try (var in = Files.newInputStream(Path.of("journal"))) {
            readRecords(in).forEach(FaultyPrograms::parse);
        }
    }

    private static List<String> readRecords(InputStream in) throws IOException {
        return new String(in.readAllBytes(), UTF_8).lines().toList();
    }

    private static void parse(String record) {
        var _ = CipherFactory.getBlockCipher(record);
    }

    /** A restarted process looks for an optional resource, warns, and then fails because of its own file. */
    static void missingResource(Sim sim) throws Exception {
        Node app = sim.node("app").main(() -> new CountDownLatch(1).await()).start();
        app.call(() -> Files.writeString(Path.of("state"), "7"));
        app.kill();
        app.restart();
        assertThat(app.call(() -> {
            System.err.println("WARN the settings are " + ClassLoader.getSystemResource("optional.xml"));
            return load();
        })).isEqualTo("42");
    }

    /** A small file is not fsynced, among large ones that recovery never reads. */
    static void lostState(Sim sim) throws Exception {
        Node app = sim.node("app").main(() -> new CountDownLatch(1).await()).start();
        app.call(() -> {
            Files.writeString(Path.of("state"), "42");
            for (String log : List.of("a.log", "b.log", "c.log", "d.log")) {
                Files.writeString(Path.of(log), "started\n".repeat(1000));
            }
            return true;
        });
        app.powerOff();
        app.restart();
        assertThat(app.call(FaultyPrograms::load)).isEqualTo("42");
    }

    private static String load() throws IOException {
        return Files.exists(Path.of("state")) ? Files.readString(Path.of("state")) : "";
    }

    /** A client sends an add again when the connection breaks. */
    static void retriedAdd(Sim sim) throws Exception {
        counter(sim, FaultKind.RESET, new Connection(true));
    }

    /** All clients share one connection, and wait for its replies without a timeout. */
    static void missingTimeout(Sim sim) throws Exception {
        counter(sim, FaultKind.SILENT_CONNECTION, new Connection(false));
    }

    private static void counter(Sim sim, FaultKind fault, Connection shared) throws Exception {
        Node server = sim.node("server").main(FaultyPrograms::serve).start().awaitPort(PORT, Duration.ofSeconds(10));
        sim.faults(Faults.swarm().only(fault), List.of(server));
        new CounterWorkload(_ -> shared).clients(2).operations(20).run(sim);
    }

    private static void serve() throws IOException {
        var total = new AtomicLong();
        try (var listener = new ServerSocket(PORT)) {
            while (!listener.isClosed()) {
                Socket socket = listener.accept();
                Thread.ofPlatform().name("handler").start(() -> answer(socket, total));
            }
        }
    }

    private static void answer(Socket socket, AtomicLong total) {
        try (socket) {
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                socket.getOutputStream()
                        .write((total.addAndGet(Long.parseLong(line.substring(4))) + "\n").getBytes(UTF_8));
            }
        } catch (IOException broken) {
            // The client connects again.
        }
    }

    private static final class Connection implements CounterWorkload.Client {
        private final boolean retries;
        private int requests;

        Connection(boolean retries) {
            this.retries = retries;
        }

        @Override
        public void add(long delta) throws IOException {
            try {
                call(delta);
            } catch (IOException e) {
                if (!retries) {
                    throw e;
                }
                call(delta);
            }
        }

        @Override
        public long read() throws IOException {
            return call(0);
        }

        private synchronized long call(long delta) throws IOException {
            requests++;
            try (var socket = new Socket(InetAddress.getAllByName("server")[0], PORT)) {
                socket.getOutputStream().write(("ADD " + delta + "\n").getBytes(UTF_8));
                String reply = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
                return Long.parseLong(
                        Optional.ofNullable(reply).orElseThrow(() -> new EOFException("request " + requests)));
            }
        }
    }
}
