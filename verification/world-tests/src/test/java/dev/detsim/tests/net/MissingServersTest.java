package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A failing run tells which servers were called that have never been in its world; what programs see is what the JDK throws. */
class MissingServersTest {
    private static List<String> missing(SimBody body) {
        return Simulator.seed(1).result(body).missingServers();
    }

    private static void call() {
        assertThatThrownBy(() -> new Socket("localhost", 5432)).isExactlyInstanceOf(ConnectException.class)
                .hasMessage("Connection refused").hasNoCause();
        assertThatThrownBy(() -> new Socket("db.example", 5432)).isExactlyInstanceOf(UnknownHostException.class);
        assertThatThrownBy(() -> new Socket().connect(new InetSocketAddress("192.0.2.1", 80), 10))
                .isExactlyInstanceOf(SocketTimeoutException.class);
        assertThatThrownBy(() -> {
            try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
                channel.connect(UnixDomainSocketAddress.of("/run/db.sock"));
            }
        }).hasMessage("No such file or directory");
    }

    @Test
    void aCheckForReachabilityNeedsNoServer() {
        assertThat(missing(sim -> {
            assertThat(sim.node("back").address().isReachable(1000)).isTrue();
            throw new IllegalStateException("on purpose");
        })).isEmpty();
    }

    @Test
    void failingRunNamesThem() {
        assertThat(missing(_ -> {
            call();
            throw new AssertionError("no database");
        })).containsExactly("/run/db.sock", "192.0.2.1:80", "db.example", "localhost:5432");
    }

    @Test
    void passingRunDoesNot() {
        assertThat(missing(_ -> call())).isEmpty();
    }

    /** It came later, or is down: that is no riddle. */
    @Test
    void serverThatHasListenedIsNotMissing() {
        assertThat(missing(sim -> {
            sim.node("server").main(() -> {
                Thread.sleep(10);
                new ServerSocket(5432).close();
            }).start();
            assertThatThrownBy(() -> new Socket("server", 5432)).hasMessage("Connection refused");
            Thread.sleep(20);
            throw new AssertionError("broken");
        })).isEmpty();
    }
}
