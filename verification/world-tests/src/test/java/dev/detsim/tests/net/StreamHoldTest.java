package dev.detsim.tests.net;

import static dev.detsim.tests.net.TwoNodes.connect;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Call;
import dev.detsim.CallHold;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Scripts on TCP connections, byte by byte: a {@link LineProtocol}, and HTTP/1.1. */
class StreamHoldTest {
    private static final String HEAD = "POST /orders?id=1 HTTP/1.1\r\nContent-Length: 5\r\n\r\n";

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
    }

    private static String arrived(Socket socket) throws Exception {
        Thread.sleep(2000);
        return new String(socket.getInputStream().readNBytes(socket.getInputStream().available()), US_ASCII);
    }

    @Test
    void aHeldMessageDelaysTheLaterOnesAndTheEndOfItsDirectionOnly() {
        TwoNodes.run(nodes -> {
            CallHold hold = nodes.network().calls("put").only(call -> call.request().text().endsWith("2")).holdNext();
            var held = connect(nodes.a(), nodes.b(), 7000);
            var other = connect(nodes.a(), nodes.b(), 7001);
            write(held.client(), "~put 1\n~put 2\n~get\n");
            write(held.server(), "~ok\n");
            write(other.client(), "~put 2\n");
            assertThat(arrived(held.server())).isEqualTo("~put 1\n");
            assertThat(arrived(held.client())).isEqualTo("~ok\n");
            assertThat(arrived(other.server())).isEqualTo("~put 2\n");
            assertThat(nodes.network().calls().from(nodes.b()).list()).map(Call::toString)
                    .containsExactly("ok from b to a");

            nodes.a().kill();
            assertThat(arrived(held.server())).isEmpty();
            hold.release();
            assertThat(held.server().getInputStream().readAllBytes()).asString(US_ASCII).isEqualTo("~put 2\n~get\n");
        });
    }

    @Test
    void aDropResetsTheConnection() {
        TwoNodes.run(nodes -> {
            CallHold hold = nodes.network().calls("put").holdNext();
            var ends = connect(nodes.a(), nodes.b(), 7000);
            write(ends.client(), "~put 1\n");
            hold.drop();
            assertThatThrownBy(() -> ends.server().getInputStream().read()).isInstanceOf(SocketException.class);
            assertThatThrownBy(() -> ends.client().getInputStream().read()).isInstanceOf(SocketException.class);
        });
    }

    @Test
    void aWriterBehindAHeldMessageFillsItsBufferAndResumes() {
        TwoNodes.run(nodes -> {
            CallHold hold = nodes.network().calls("put").holdNext();
            var ends = connect(nodes.a(), nodes.b(), 7000);
            ends.client().setSendBufferSize(4096);
            String all = "~put 1\n".repeat(3000);
            Thread writer = Thread.ofVirtual().start(() -> {
                try (Socket client = ends.client()) {
                    write(client, all);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            assertThat(writer.join(Duration.ofSeconds(10))).isFalse();
            hold.release();
            assertThat(ends.server().getInputStream().readAllBytes()).hasSize(all.length());
        });
    }

    @Test
    void theHeadOfAnHttpRequestWaitsForTheDecisionOnItsBody() {
        TwoNodes.run(nodes -> {
            CallHold hold =
                    nodes.network().calls("POST /orders").only(call -> call.request().text().equals("pears"))
                            .holdNext();
            var ends = connect(nodes.a(), nodes.b(), 80);
            write(ends.client(), HEAD);
            assertThat(arrived(ends.server())).isEmpty();
            write(ends.client(), "plums" + HEAD);
            write(ends.client(), "pears");
            assertThat(arrived(ends.server())).isEqualTo(HEAD + "plums");
            hold.release();
            assertThat(arrived(ends.server())).isEqualTo(HEAD + "pears");
        });
    }

    @Test
    void aRequestThatExpectsToContinueIsHeldAtItsBody() {
        TwoNodes.run(nodes -> {
            CallHold hold = nodes.network().calls().holdNext();
            var ends = connect(nodes.a(), nodes.b(), 80);
            String head = HEAD.replace("\r\n\r\n", "\r\nExpect: 100-continue\r\n\r\n");
            write(ends.client(), head);
            assertThat(arrived(ends.server())).isEqualTo(head);
            write(ends.server(), "HTTP/1.1 100 Continue\r\n\r\n");
            write(ends.client(), "pears");
            assertThat(arrived(ends.server())).isEmpty();
            assertThat(hold.await().status()).isEmpty();
        });
    }

    @Test
    void aResponseIsHeldHoweverItsEndIsMarked() {
        for (String rest : new String[] {"Content-Length: 2\r\n\r\nok",
            "Transfer-Encoding: chunked\r\n\r\n1\r\no\r\n1\r\nk\r\n0\r\n\r\n", "\r\nok"}) {
            TwoNodes.run(nodes -> {
                CallHold hold = nodes.network().calls("POST /orders").from(nodes.a()).holdNextReply();
                var ends = connect(nodes.a(), nodes.b(), 80);
                write(ends.client(), HEAD + "pears");
                assertThat(arrived(ends.server())).isEqualTo(HEAD + "pears");
                write(ends.server(), "HTTP/1.1 201 Created\r\n");
                write(ends.server(), rest);
                ends.server().close();
                assertThat(arrived(ends.client())).isEmpty();
                assertThat(hold.await().reply().text()).isEqualTo("ok");
                assertThat(hold.await().status()).contains("201");
                hold.release();
                assertThat(ends.client().getInputStream().readAllBytes()).asString(US_ASCII).endsWith(rest);
            });
        }
    }

    @Test
    void aConnectionThatIsOlderThanTheScriptIsDecodedFromItsNextRequest() {
        TwoNodes.run(nodes -> {
            var ends = connect(nodes.a(), nodes.b(), 80);
            write(ends.client(), HEAD);
            CallHold hold = nodes.network().calls("POST /orders").holdNext();
            write(ends.client(), "plums");
            write(ends.client(), HEAD + "pears");
            assertThat(arrived(ends.server())).isEqualTo(HEAD + "plums");
            assertThat(hold.await().request().text()).isEqualTo("pears");
        });
    }

    /** The script makes the proxy keep incomplete frames back, so it has to give them up with the connection. */
    @Test
    void http2WithoutGrpcPassesUnchanged() {
        String start = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";
        String request = "\0\0\5\1\5\0\0\0\1" + "\4\3/ab";
        for (String rest : new String[] {request + "no frame", "\0\0\0\11\0\0\0\0\1", "\0\0\7\0\0\0\0\0\1cut"}) {
            TwoNodes.run(nodes -> {
                nodes.network().calls();
                var ends = connect(nodes.a(), nodes.b(), 80);
                write(ends.client(), start + rest.substring(0, 4));
                write(ends.client(), rest.substring(4));
                ends.client().close();
                assertThat(arrived(ends.server())).isEqualTo(start + rest);
            });
        }
    }

    @Test
    void aHoldWithoutAMessageNamesTheConnectionsThatItCannotSee() {
        TwoNodes.run(nodes -> {
            CallHold hold = nodes.network().calls().holdNext();
            var ends = connect(nodes.a(), nodes.b(), 7000);
            write(ends.client(), "~throw\n");
            assertThat(arrived(ends.server())).isEqualTo("~throw\n");
            assertThatThrownBy(hold::await).hasMessageContainingAll(
                    "The decoder [" + LineProtocol.class.getName()
                            + "] threw java.lang.IllegalStateException: as requested",
                    "No decoder follows some connections");
        });
    }
}
