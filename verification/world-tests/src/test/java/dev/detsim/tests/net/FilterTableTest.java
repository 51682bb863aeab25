package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Fault;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Traffic;
import dev.detsim.Verdict;
import dev.detsim.tests.net.TwoNodes.Connection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each filter selects the same traffic for each verb. A case sends one probe of each kind, and compares what arrives with the filter. */
@Tag("slow")
class FilterTableTest {
    private static final int PORT = 7000;
    private static final int LONG = 200;
    private static final Duration DAY = Duration.ofDays(1);

    enum Transport {
        TCP, UDP, MAILBOX
    }

    /** A probe is also the message that a mailbox sends for it. A large message is a vote. */
    record Probe(Transport transport, boolean isFromA, int port, boolean isLarge) {
        int length() {
            return transport == Transport.MAILBOX ? 0 : isLarge ? LONG : 1;
        }

        /** Returns what the filters of this test cannot tell from an acknowledgement on its connection. */
        Probe acknowledgement(boolean isReversed) {
            return new Probe(transport, isFromA != isReversed, port, false);
        }
    }

    enum Filter {
        NONE, FROM, TO, PORT, LENGTH, MESSAGE, DATAGRAM, STREAM, FROM_PORT_LENGTH, MESSAGE_TO;

        Traffic apply(TwoNodes nodes) {
            Traffic all = nodes.network();
            return switch (this) {
                case NONE -> all;
                case FROM -> all.from(nodes.a());
                case TO -> all.to(nodes.a());
                case PORT -> all.port(FilterTableTest.PORT);
                case LENGTH -> all.only(packet -> packet.length() > 1);
                case MESSAGE -> all.only(packet -> packet.message() instanceof Probe probe && probe.isLarge());
                case DATAGRAM -> all.only(packet -> packet.datagram());
                case STREAM -> all.only(packet -> !packet.datagram());
                case FROM_PORT_LENGTH ->
                    all.from(nodes.a()).port(FilterTableTest.PORT).only(packet -> packet.length() > 1);
                case MESSAGE_TO -> MESSAGE.apply(nodes).to(nodes.b());
            };
        }

        boolean selects(Probe probe) {
            return switch (this) {
                case NONE -> true;
                case FROM -> probe.isFromA();
                case TO -> !probe.isFromA();
                case PORT -> probe.port() == FilterTableTest.PORT;
                case LENGTH -> probe.length() > 1;
                case MESSAGE -> probe.transport() == Transport.MAILBOX && probe.isLarge();
                case DATAGRAM -> probe.transport() != Transport.TCP;
                case STREAM -> probe.transport() == Transport.TCP;
                case FROM_PORT_LENGTH -> FROM.selects(probe) && PORT.selects(probe) && LENGTH.selects(probe);
                case MESSAGE_TO -> MESSAGE.selects(probe) && FROM.selects(probe);
            };
        }
    }

    enum Verb {
        HOLD, HOLD_IN_FLIGHT, CUT, CUT_IN_FLIGHT, LOSS, CORRUPTION, RULE, SLOW, LONG_TAIL, REORDERING, BANDWIDTH,
        DUPLICATION;

        Fault apply(Traffic traffic) {
            return switch (this) {
                case HOLD, HOLD_IN_FLIGHT -> traffic.hold();
                case CUT, CUT_IN_FLIGHT -> traffic.cut();
                case LOSS -> traffic.loss(1);
                case CORRUPTION -> traffic.corruption(1);
                case RULE -> traffic.rule(_ -> Verdict.LOSE);
                case SLOW -> traffic.slow(DAY, DAY);
                case LONG_TAIL -> traffic.longTail(DAY, DAY);
                case REORDERING -> traffic.reordering(1, DAY);
                case BANDWIDTH -> traffic.bandwidth(1, DAY);
                case DUPLICATION -> traffic.duplication(1);
            };
        }

        /** Returns how often a selected probe arrives while the fault lasts. Messages have no size, but wait behind queued bytes. */
        int during(Probe probe, Filter filter) {
            boolean isStream = probe.transport() == Transport.TCP;
            boolean isQueueEmpty = probes().stream()
                    .noneMatch(
                            other -> other.isFromA() == probe.isFromA() && other.length() > 0 && filter.selects(other));
            return this == DUPLICATION ? isStream ? 1 : 2 : this == BANDWIDTH && isQueueEmpty ? 1 : 0;
        }

        /** Returns how often a selected probe arrives soon after the fault; -1 if the end of the fault does not matter. */
        int after(Probe probe) {
            return switch (this) {
                case HOLD, HOLD_IN_FLIGHT -> 1;
                case CUT, CUT_IN_FLIGHT, LOSS, CORRUPTION, RULE -> probe.transport() == Transport.TCP ? 1 : 0;
                case SLOW, LONG_TAIL, REORDERING, BANDWIDTH, DUPLICATION -> -1;
            };
        }
    }

    /** The newest socket at a port gets its datagrams, so the small probes come after the large ones. */
    private static List<Probe> probes() {
        var probes = new ArrayList<Probe>();
        for (Transport transport : Transport.values()) {
            for (int port : transport == Transport.MAILBOX ? List.of(0) : List.of(PORT, PORT + 1)) {
                for (int kind = 0; kind < 4; kind++) {
                    probes.add(new Probe(transport, kind % 2 == 0, port, kind < 2));
                }
            }
        }
        return probes;
    }

    /** The way of one probe. {@code arrivals} returns how often it has arrived since the last call. */
    private record Route(Probe probe, Callable<?> send, Callable<Integer> arrivals) {
    }

    private static Route open(TwoNodes nodes, Probe probe, List<Probe> mail) throws Exception {
        Node from = probe.isFromA() ? nodes.a() : nodes.b();
        Node to = probe.isFromA() ? nodes.b() : nodes.a();
        return switch (probe.transport()) {
            case TCP -> stream(probe, TwoNodes.connect(from, to, probe.port()));
            case UDP -> datagram(probe, from, to);
            case MAILBOX -> {
                Mailbox sender = nodes.mailbox(from);
                Mailbox receiver = nodes.mailbox(to);
                yield new Route(probe, () -> {
                    sender.send(to.name(), probe);
                    return probe;
                }, () -> {
                    mail.addAll(TwoNodes.drain(receiver, Probe.class));
                    int count = (int) mail.stream().filter(probe::equals).count();
                    mail.removeIf(probe::equals);
                    return count;
                });
            }
        };
    }

    private static Route stream(Probe probe, Connection connection) {
        return new Route(probe, () -> {
            connection.client().getOutputStream().write(new byte[probe.length()]);
            return probe;
        }, () -> {
            var input = connection.server().getInputStream();
            return input.available() < probe.length() ? 0 : input.readNBytes(input.available()).length / probe.length();
        });
    }

    /** Two probes share a port, so the large one has it at its sender, and the small one at its receiver. */
    private static Route datagram(Probe probe, Node from, Node to) throws Exception {
        DatagramChannel sender = from.call(() -> channel(probe.isLarge() ? probe.port() : 0));
        DatagramChannel receiver = to.call(() -> channel(probe.isLarge() ? 0 : probe.port()));
        var target = new InetSocketAddress(to.address(), receiver.socket().getLocalPort());
        return new Route(probe, () -> from.call(() -> sender.send(ByteBuffer.allocate(probe.length()), target)),
                () -> to.call(() -> {
                    int count = 0;
                    while (receiver.receive(ByteBuffer.allocate(LONG)) != null) {
                        count++;
                    }
                    return count;
                }));
    }

    private static DatagramChannel channel(int port) throws IOException {
        var channel = DatagramChannel.open();
        channel.socket().setReuseAddress(true);
        channel.configureBlocking(false);
        return channel.bind(new InetSocketAddress(port));
    }

    static Stream<Arguments> table() {
        return Stream.of(Filter.values())
                .flatMap(filter -> Stream.of(Verb.values()).map(verb -> Arguments.of(filter, verb)));
    }

    @ParameterizedTest
    @MethodSource("table")
    void aVerbAffectsExactlyTheSelectedPackets(Filter filter, Verb verb) {
        TwoNodes.run(nodes -> {
            var routes = new ArrayList<Route>();
            var mail = new ArrayList<Probe>();
            for (Probe probe : probes()) {
                routes.add(open(nodes, probe, mail));
            }
            boolean isLate = verb == Verb.HOLD_IN_FLIGHT || verb == Verb.CUT_IN_FLIGHT;
            Fault fault = isLate ? null : verb.apply(filter.apply(nodes));
            for (Route route : routes) {
                var _ = route.send().call();
            }
            try (Fault _ = Objects.requireNonNullElseGet(fault, () -> verb.apply(filter.apply(nodes)))) {
                Thread.sleep(900);
                for (Route route : routes) {
                    assertThat(route.arrivals().call()).as("%s during the fault", route.probe())
                            .isEqualTo(filter.selects(route.probe()) ? verb.during(route.probe(), filter) : 1);
                }
            }
            Thread.sleep(10_000);
            for (Route route : routes) {
                if (verb.after(route.probe()) >= 0) {
                    assertThat(route.arrivals().call()).as("%s after the fault", route.probe())
                            .isEqualTo(filter.selects(route.probe()) ? verb.after(route.probe()) : 0);
                }
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void resetAndSilenceBreakExactlyTheConnectionsOfTheSelectedPackets(Filter filter) {
        for (int millis : List.of(0, 1000)) {
            breaks(filter, millis, true);
            breaks(filter, millis, false);
        }
    }

    /** Without a pause, the probes are still in flight. */
    private static void breaks(Filter filter, int pause, boolean isReset) {
        TwoNodes.run(nodes -> {
            var probes = probes().stream().filter(probe -> probe.transport() == Transport.TCP).toList();
            var connections = new ArrayList<Connection>();
            for (Probe probe : probes) {
                connections.add(probe.isFromA() ? TwoNodes.connect(nodes.a(), nodes.b(), probe.port())
                        : TwoNodes.connect(nodes.b(), nodes.a(), probe.port()));
            }
            for (int i = 0; i < probes.size(); i++) {
                connections.get(i).client().getOutputStream().write(new byte[probes.get(i).length()]);
            }
            Thread.sleep(pause);
            int count = isReset ? filter.apply(nodes).reset() : filter.apply(nodes).silence();
            int expected = 0;
            for (int i = 0; i < probes.size(); i++) {
                Probe probe = probes.get(i);
                int ends = (filter.selects(probe) || filter.selects(probe.acknowledgement(false)) ? 1 : 0)
                        + (filter.selects(probe.acknowledgement(true)) ? 1 : 0);
                assertThat(works(connections.get(i), probe.length())).as("%s", probe).isEqualTo(ends == 0);
                expected += isReset ? ends : Math.min(ends, 1);
            }
            assertThat(count).isEqualTo(expected);
        });
    }

    private static boolean works(Connection connection, int unread) {
        return carries(connection.client(), connection.server(), unread + 1)
                && carries(connection.server(), connection.client(), 1);
    }

    private static boolean carries(Socket from, Socket to, int bytes) {
        try {
            from.getOutputStream().write(1);
            to.setSoTimeout(2000);
            return to.getInputStream().readNBytes(bytes).length == bytes;
        } catch (IOException broken) {
            return false;
        }
    }
}
