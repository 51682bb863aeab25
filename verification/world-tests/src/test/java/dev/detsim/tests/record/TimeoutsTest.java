package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Sim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;

/** A record names the threads that have waited for the network in vain: what they throw is often caught, and seen by nobody. */
class TimeoutsTest {
    private static void ask(Sim sim) throws Exception {
        ask(sim, 50);
    }

    private static void ask(Sim sim, int millis) throws Exception {
        sim.node("mute").main(() -> {
            try (var server = new ServerSocket(7000)) {
                server.accept();
                Thread.sleep(10_000);
            }
        }).start();
        Thread.sleep(100);
        assertThatThrownBy(() -> read(millis)).isInstanceOf(SocketTimeoutException.class);
    }

    private static int read(int millis) throws IOException {
        try (var socket = new Socket(InetAddress.getAllByName("mute")[0], 7000)) {
            socket.setSoTimeout(millis);
            return wait(socket);
        }
    }

    private static int wait(Socket socket) throws IOException {
        return socket.getInputStream().read();
    }

    @Test
    void aRecordSaysWhoWaitedForWhatAndWhoCalledIt() {
        var recorded = Worlds.run(RunOptions.of(1).recorded(), TimeoutsTest::ask);
        assertThat(recorded.failure()).isEmpty();
        assertThat(recorded.events().stream().filter(event -> event.kind() == Kind.TIMEOUT)).singleElement()
                .satisfies(event -> {
                    assertThat(event.place()).isEqualTo("test/main");
                    assertThat(event.detail())
                            .containsPattern("^times out waiting for bytes from mute:7000 in \\S+\\.read at"
                                    + " \\S*TimeoutsTest\\.wait\\(TimeoutsTest\\.java:\\d+\\), called by \\S*TimeoutsTest\\.read\\(");
                });
        assertThat(Worlds.run(RunOptions.of(1), TimeoutsTest::ask).hash()).isEqualTo(recorded.hash());
    }

    /** HTTP clients check an idle connection in this way before each request. */
    @Test
    void aReadThatOnlyProbesTheConnectionIsNoEvent() {
        var recorded = Worlds.run(RunOptions.of(1).recorded(), sim -> ask(sim, 1));
        assertThat(recorded.failure()).isEmpty();
        assertThat(recorded.events()).noneMatch(event -> event.kind() == Kind.TIMEOUT);
    }
}
