package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.SeedSweep;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If a failure names a value, the report shows which lines have sent it, whatever the protocol. */
class SentValuesTest {
    /** Two replicas run a job that only one should run. */
    private static void runJobTwice(Sim sim, Charset charset) throws Exception {
        var stored = new CopyOnWriteArrayList<String>();
        sim.node("db").main(() -> serve(stored, charset)).start();
        Thread.sleep(200);
        sim.node("a").main(() -> insert("order-1", charset)).start();
        sim.node("b").main(() -> insert("order-1", charset)).start();
        sim.node("c").main(() -> insert("order-12", charset)).start();
        sim.eventually("all are stored", Duration.ofSeconds(10), () -> stored.size() == 3);
        assertThat(stored).doesNotHaveDuplicates();
    }

    private static void serve(List<String> stored, Charset charset) throws IOException {
        try (var server = new ServerSocket(7000)) {
            while (stored.size() < 3) {
                try (var socket = server.accept()) {
                    stored.add(new String(socket.getInputStream().readAllBytes(), charset));
                }
            }
        }
    }

    private static void insert(String key, Charset charset) throws IOException {
        try (var socket = new Socket(InetAddress.getAllByName("db")[0], 7000)) {
            socket.getOutputStream().write(key.getBytes(charset));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE"})
    void eachSendOfTheValueIsAnEventAndTheRunIsUnchanged(Charset charset) {
        SimBody body = sim -> runJobTwice(sim, charset);
        var recording = RecordingPlan.WHOLE.watching(Watch.NONE.following(Optional.of("order-1")));
        var recorded = Worlds.run(RunOptions.of(1).recorded(recording), body);
        assertThat(recorded.events().stream().filter(event -> event.payload() instanceof Payload.ValueSent)
                .map(TraceEvent::node)).containsExactlyInAnyOrder("a", "b");
        assertThat(Worlds.run(RunOptions.of(1), body).hash()).isEqualTo(recorded.hash());
    }

    @Tag("slow")
    @Test
    void theReportShowsBothSenders() {
        assertThatThrownBy(() -> SeedSweep.seeds(2).run(sim -> runJobTwice(sim, StandardCharsets.UTF_8))).asString()
                .containsPattern("a/main +sends \"order-1\" to db at SentValuesTest.insert\\(")
                .containsPattern("b/main +sends \"order-1\" to db at SentValuesTest.insert\\(");
    }
}
