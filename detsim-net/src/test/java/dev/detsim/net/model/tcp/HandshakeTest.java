package dev.detsim.net.model.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.detsim.net.model.Binding;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.rule.Latency;
import dev.detsim.net.model.rule.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandshakeTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private final Lab lab = new Lab(1);

    @Test
    void connectingTakesARoundTripAndAcceptingHalfAsMuchMore() throws ErrnoException {
        lab.network.rules().latency(new Latency.Uniform(1_000_000, 1_000_000));
        Listener listener = lab.listen(2);
        Endpoint client = lab.connect(1, 2);
        assertThat(client.isConnecting()).isTrue();
        assertThat(lab.until(LONG, client::isEstablished)).isTrue();
        assertThat(lab.now).isEqualTo(2_000_000);
        assertThat(lab.acceptable(listener)).isFalse();
        assertThat(lab.until(LONG, () -> lab.acceptable(listener))).isTrue();
        assertThat(lab.now).isEqualTo(3_000_000);
        assertThat(listener.accept().remote()).isEqualTo(client.local());
        assertThat(lab.network.queue().next()).as("nothing is left to happen").isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void nobodyListeningIsRefusedAfterARoundTrip() throws ErrnoException {
        lab.network.rules().latency(new Latency.Uniform(1_000_000, 1_000_000));
        lab.host(2);
        Endpoint client = lab.connect(1, 2);
        assertThat(lab.until(LONG, () -> !client.isConnecting())).isTrue();
        assertThat(lab.now).isEqualTo(2_000_000);
        assertThat(client.takeError()).isEqualTo(Errno.ECONNREFUSED);
    }

    @Test
    void noHostAtAFarAddressTimesOut() throws ErrnoException {
        Endpoint client = lab.connect(1, Lab.at("192.0.2.1", Lab.PORT));
        assertThat(lab.until(LONG, () -> !client.isConnecting())).isTrue();
        assertThat(Duration.ofNanos(lab.now)).isEqualTo(Duration.ofMillis(134_700));
        assertThat(client.takeError()).isEqualTo(Errno.ETIMEDOUT);
    }

    @Test
    void noHostAtANearAddressIsUnreachable() throws ErrnoException {
        Endpoint client = lab.connect(1, 9);
        assertThat(lab.until(LONG, () -> !client.isConnecting())).isTrue();
        assertThat(Duration.ofNanos(lab.now)).isEqualTo(Duration.ofSeconds(3));
        assertThat(client.takeError()).isEqualTo(Errno.EHOSTUNREACH);
    }

    @Test
    void partitionTimesOutToo() throws ErrnoException {
        lab.listen(2);
        lab.cut(1, 2);
        Endpoint client = lab.connect(1, 2);
        assertThat(lab.until(LONG, () -> !client.isConnecting())).isTrue();
        assertThat(client.takeError()).isEqualTo(Errno.ETIMEDOUT);
        assertThat(lab.effective).containsEntry("partition", 11);
    }

    @Test
    void healedPartitionLetsTheNextSynThrough() throws ErrnoException {
        Listener listener = lab.listen(2);
        Rule cut = lab.cut(1, 2);
        Endpoint client = lab.connect(1, 2);
        lab.pass(Duration.ofSeconds(4));
        lab.heal(cut);
        assertThat(lab.until(LONG, () -> lab.acceptable(listener))).isTrue();
        assertThat(Duration.ofNanos(lab.now)).isBetween(Duration.ofSeconds(5), Duration.ofMillis(5010));
        assertThat(client.isEstablished()).isTrue();
    }

    @Test
    void aServerThatHasLostItsPowerMeanwhileAnswersTheNextSyn() throws ErrnoException {
        Endpoint client = connectAcrossPowerFailure();
        Listener listener = lab.listen(2);
        assertThat(lab.until(Duration.ofSeconds(2), () -> lab.acceptable(listener))).isTrue();
        lab.write(listener.accept(), "hello");
        assertThat(lab.until(LONG, () -> lab.readable(client))).isTrue();
        assertThat(lab.read(client)).isEqualTo("hello");
    }

    /** The earlier kernel's SYN-ACK is not repeated either. */
    @Test
    void aServerThatNoLongerListensAfterItsPowerFailureRefuses() throws ErrnoException {
        Endpoint client = connectAcrossPowerFailure();
        assertThat(lab.until(Duration.ofSeconds(2), () -> !client.isConnecting())).isTrue();
        assertThat(client.takeError()).isEqualTo(Errno.ECONNREFUSED);
    }

    /** The server gets the first SYN, but its answer is lost. */
    private Endpoint connectAcrossPowerFailure() throws ErrnoException {
        lab.network.rules().latency(new Latency.Uniform(1_000_000, 1_000_000));
        Listener listener = lab.listen(2);
        Rule cut = lab.cutOneWay(2, 1);
        Endpoint client = lab.connect(1, 2);
        lab.pass(Duration.ofMillis(500));
        lab.host(2).powerOff();
        listener.close(lab.now);
        lab.host(2).powerOn();
        lab.heal(cut);
        return client;
    }

    @Test
    void lostAnswersLeaveNoHalfOpenConnectionBehind() throws ErrnoException {
        Listener listener = lab.listen(2, 0);
        lab.cutOneWay(2, 1);
        Endpoint client = lab.connect(1, 2);
        lab.pass(LONG);
        assertThat(client.takeError()).isEqualTo(Errno.ETIMEDOUT);
        assertThat(listener.isFull()).isFalse();
        assertThat(lab.acceptable(listener)).isFalse();
    }

    @Test
    void lostAckIsRepeatedWhenTheServerAsks() throws ErrnoException {
        Listener listener = lab.listen(2);
        Endpoint client = lab.connect(1, 2);
        lab.until(LONG, client::isEstablished);
        Rule cut = lab.cutOneWay(1, 2);
        lab.pass(Duration.ofMillis(100));
        assertThat(lab.acceptable(listener)).isFalse();
        lab.heal(cut);
        assertThat(lab.until(Duration.ofSeconds(2), () -> lab.acceptable(listener))).isTrue();
    }

    @Test
    void firstDataStandsForALostAck() throws ErrnoException {
        Listener listener = lab.listen(2);
        Endpoint client = lab.connect(1, 2);
        lab.until(LONG, client::isEstablished);
        Rule cut = lab.cutOneWay(1, 2);
        lab.pass(Duration.ofMillis(100));
        lab.heal(cut);
        lab.write(client, "hello");
        assertThat(lab.until(Duration.ofMillis(100), () -> lab.acceptable(listener))).isTrue();
        assertThat(lab.read(listener.accept())).isNotEmpty();
    }

    @Test
    void fullBacklogDropsSynUntilOneIsAccepted() throws ErrnoException {
        Listener listener = lab.listen(2, 1);
        List<Endpoint> clients = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            clients.add(lab.connect(1, 2));
            lab.pass(Duration.ofMillis(100));
        }
        assertThat(clients).filteredOn(Endpoint::isEstablished).hasSize(2);
        listener.accept();
        lab.pass(Duration.ofSeconds(1));
        assertThat(clients).allMatch(Endpoint::isEstablished);
    }

    /** As on Linux 6.18, over a link of 5 ms: all six are connected, and the server has the first two until it accepts. */
    @Test
    void clientsThatComeAtOnceAllConnect() throws ErrnoException {
        Listener listener = lab.listen(2, 1);
        List<Endpoint> clients = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            clients.add(lab.connect(1, 2));
        }
        lab.pass(Duration.ofMillis(100));
        assertThat(clients).allMatch(Endpoint::isEstablished);
        assertThat(listener.waiting()).isEqualTo(2);
        for (Endpoint client : clients) {
            lab.write(client, "hello");
        }
        for (int i = 0; i < 6; i++) {
            assertThat(lab.until(Duration.ofSeconds(3), () -> lab.acceptable(listener))).isTrue();
            Endpoint accepted = listener.accept();
            assertThat(lab.until(Duration.ofSeconds(3), () -> lab.readable(accepted))).isTrue();
            assertThat(lab.read(accepted)).startsWith("h");
        }
    }

    @Test
    void givenUpAttemptIsForgottenByTheServer() throws ErrnoException {
        Listener listener = lab.listen(2, 0);
        lab.connect(1, 2).close(lab.now);
        lab.pass(Duration.ofMillis(100));
        assertThat(lab.acceptable(listener)).isFalse();
        assertThat(listener.isFull()).isFalse();
    }

    @Test
    void closedListenerResetsWhatWaitsAndRefusesWhatComes() throws ErrnoException {
        Lab.Pair pair = lab.pair();
        Endpoint waiting = lab.connect(1, 2);
        lab.until(LONG, () -> lab.acceptable(pair.listener()));
        pair.listener().close(lab.now);
        Endpoint late = lab.connect(1, 2);
        lab.pass(Duration.ofMillis(100));
        assertThat(waiting.takeError()).isEqualTo(Errno.ECONNRESET);
        assertThat(late.takeError()).isEqualTo(Errno.ECONNREFUSED);
        assertThat(pair.client().isEstablished()).as("accepted connections live on").isTrue();
    }

    @Test
    void loopbackKnowsNoPartitionAndNoLoss() throws ErrnoException {
        lab.cut(1, 1);
        lab.install(Lab.loss(1));
        Listener listener = lab.listen(1);
        Endpoint own = lab.connect(1, 1);
        Endpoint loopback =
                lab.connect(1, Lab.at("127.0.0.1", Lab.PORT));
        lab.pass(Duration.ofMillis(1));
        assertThat(own.isEstablished()).isTrue();
        assertThat(loopback.isEstablished()).isTrue();
        assertThat(loopback.local().getAddress().isLoopbackAddress()).isTrue();
        assertThat(lab.acceptable(listener)).isTrue();
    }

    @Test
    void loopbackListenerIsRefusedToOthers() throws ErrnoException {
        lab.listen(2, Lab.at("127.0.0.1", Lab.PORT), 50);
        Endpoint client = lab.connect(1, 2);
        lab.pass(Duration.ofMillis(100));
        assertThat(client.takeError()).isEqualTo(Errno.ECONNREFUSED);
    }

    @Test
    void loopbackSocketCannotReachOthers() throws ErrnoException {
        HostStack host = lab.host(1);
        lab.listen(2);
        Binding binding = host.bind(lab.now, Lab.at("127.0.0.1", 0), false, false);
        assertThatExceptionOfType(ErrnoException.class)
                .isThrownBy(() -> Endpoint.connect(lab.now, binding, Lab.at(2), TcpSettings.DEFAULT))
                .matches(e -> e.errno() == Errno.EINVAL);
    }
}
