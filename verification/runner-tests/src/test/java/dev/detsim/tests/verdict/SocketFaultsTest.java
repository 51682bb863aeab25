package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.plan.MissedPlace;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The search of error handling injects only what a real peer or resolver can do. */
class SocketFaultsTest {
    private static final String MAIN = SocketPrograms.class.getName();

    /** Runs a body to its end, and returns whether the call was a place for the fault. */
    private static boolean injecting(String call, String method, String fault, SimBody body) {
        var plan = RunPlan.of(0);
        var settings = plan.settings().with(PlanSettings.Option.MAIN, MAIN).with(PlanSettings.Option.ERROR,
                call + " in " + MAIN + "." + method + " with " + fault + " once");
        var hasEnded = new AtomicBoolean();
        var failure = Worlds.run(RunOptions.of(plan.with(settings)), sim -> {
            body.run(sim);
            hasEnded.set(true);
        }).failure();
        assertThat(failure.filter(thrown -> !(thrown instanceof MissedPlace))).isEmpty();
        assertThat(hasEnded).isTrue();
        return failure.isEmpty();
    }

    private static InetSocketAddress address(ServerSocket server) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort());
    }

    /** A size of 0 is left to the kernel. */
    private static int fill(int sendBuffer, int receiveBuffer) throws IOException {
        try (var server = new ServerSocket(0); var channel = SocketChannel.open()) {
            if (sendBuffer > 0) {
                channel.socket().setSendBufferSize(sendBuffer);
            }
            if (receiveBuffer > 0) {
                server.setReceiveBufferSize(receiveBuffer);
            }
            channel.connect(address(server));
            return SocketPrograms.fill(channel);
        }
    }

    @ParameterizedTest
    @CsvSource({"8192, 0, 81920", "200000, 0, 465536", "8192, 200000, 416384", "0, 0, 827392"})
    void aStalledPeerLeavesRoomForBothBuffers(int sendBuffer, int receiveBuffer, int room) {
        injecting("send 1", "fill", "STALLED", _ -> assertThat(fill(sendBuffer, receiveBuffer)).isEqualTo(room));
    }

    @ParameterizedTest
    @CsvSource({"localhost, true", "LOCALHOST, true", "test, true", "listed, true", "db, false"})
    void onlyALookupThatNeedsAServerFails(String name, boolean resolves) {
        injecting("lookup 1", "resolves", "EAI_AGAIN", sim -> {
            sim.node("db");
            if (name.equals("listed")) {
                Path hosts = Files.writeString(Files.createTempFile("hosts", ""), "10.9.8.7 listed\n");
                System.setProperty("jdk.net.hosts.file", hosts.toString());
            }
            assertThat(SocketPrograms.resolves(name)).isEqualTo(resolves);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"SILENT", "LATE", "CLOSED", "SHORT", "ECONNRESET"})
    void bytesThatWereAvailableCanBeRead(String fault) {
        assertThat(injecting("receive 1", "read", fault, _ -> readsAvailableBytes(false))).isFalse();
    }

    @Test
    void aPeerThatStallsDoesNotTakeAvailableBytesBack() {
        assertThat(injecting("send 1", "write", "STALLED", _ -> readsAvailableBytes(true))).isTrue();
    }

    private static void readsAvailableBytes(boolean writesFirst) throws IOException, InterruptedException {
        try (var server = new ServerSocket(0);
                var client = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
                var accepted = server.accept()) {
            client.setSoTimeout(1000);
            accepted.getOutputStream().write(new byte[4]);
            Thread.sleep(100);
            assertThat(client.getInputStream().available()).isEqualTo(4);
            if (writesFirst) {
                SocketPrograms.write(client);
            }
            assertThat(SocketPrograms.read(client)).isEqualTo(4);
        }
    }

    @Test
    void aPeerThatHasClosedDoesNotFallSilent() {
        injecting("receive 2", "read", "SILENT", _ -> {
            try (var server = new ServerSocket(0); var channel = SocketChannel.open(address(server))) {
                server.accept().close();
                Thread.sleep(100);
                channel.configureBlocking(false);
                assertThat(SocketPrograms.read(channel)).isEqualTo(-1);
                assertThat(SocketPrograms.read(channel)).isEqualTo(-1);
            }
        });
    }
}
