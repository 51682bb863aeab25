package dev.detsim.net.model;

import dev.detsim.Verdict;
import dev.detsim.core.random.Draws;
import dev.detsim.core.time.EventQueue;
import dev.detsim.net.model.rule.Journey;
import dev.detsim.net.model.rule.Latency;
import dev.detsim.net.model.rule.LinkRules;
import java.net.InetSocketAddress;
import java.util.BitSet;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The way from one socket to another. It decides how long a packet travels, whether it arrives, and where a write is
 * split into segments. Everything random in the network is drawn here, from one stream for each ordered pair of hosts.
 * A link within a host has no faults.
 */
public final class Link {
    /** In place of a travel time: the packet does not arrive. */
    public static final long LOST = -1;
    /** The usual {@link #sendBuffer} for another host. */
    public static final int SEND_BUFFER = 744 << 10;
    /** A segment that could travel whole is split once in so many: TCP promises bytes, not messages. */
    private static final int SPLIT_ONE_IN = 32;
    /** Ethernet's 1500 bytes less the headers; loopback's 64 KiB. */
    private static final int MSS = 1460;
    private static final int LOOPBACK_MSS = 65483;
    /** The bytes of a datagram, its header included, that one IP fragment carries over Ethernet. */
    private static final int FRAGMENT = 1480;
    private static final int UDP_HEADER = 8;

    /** In place of the number of a host that does not exist. */
    private static final int NOWHERE = -1;

    private final Network network;
    private final Way way;
    private final int from;
    private final int to;
    private final int boots;
    private final Line line;
    private final LinkRules rules;
    private final Draws draws;
    private final Tap tap;
    private final EventQueue queue;
    private boolean isDropped;
    /** The lengths of the TCP segments with data that have set out to another host; null before the first. */
    private @Nullable BitSet lengths;

    Link(Network network, Way way) {
        this.network = network;
        this.way = way;
        from = numberOf(way.from);
        to = numberOf(way.to);
        boots = way.from == null ? 0 : way.from.boots();
        rules = network.rules();
        line = network.line(from, to);
        draws = line.draws;
        tap = network.tap();
        queue = network.queue();
    }

    /**
     * Returns a TCP packet with {@code length} bytes of data as the rules see it; null if there is no rule to ask. The caller keeps it until
     * the packet arrives, so that each filter gives only one answer.
     */
    public @Nullable Journey packet(long now, int length) {
        return rules.isEmpty() ? null : journey(now, length, false, null);
    }

    /** Travel time in nanoseconds of a {@link #packet} without data that sets out now, or {@link #LOST}. */
    public long travel(long now, @Nullable Journey packet) {
        return travel(now, 0, packet, "");
    }

    /** Returns the travel time of a {@link #packet} whose protocol messages are summarized by {@code content}. */
    public long travel(long now, int length, @Nullable Journey packet, String content) {
        if (length > 0 && !local()) {
            lengths = lengths == null ? new BitSet() : lengths;
            lengths.set(length);
        }
        long travel = travel(judge(packet));
        note(now, length, travel, content);
        return travel;
    }

    /**
     * Sends a TCP packet without data that only asks for an answer, and returns false if it is lost or held. Unless it is, {@code arrival}
     * is called at once with the future time of arrival, which saves an event.
     */
    public boolean probe(long now, LongConsumer arrival) {
        Journey packet = packet(now, 0);
        long travel = travel(now, packet);
        if (travel == LOST || holds(packet, now, at -> arrive(at, packet, arrival))) {
            return false;
        }
        arrival.accept(now + travel);
        return true;
    }

    /** Sends a datagram: {@code arrival} gets it when it arrives, perhaps never, perhaps twice. */
    public void send(long now, byte[] bytes, Arrival arrival) {
        noteSent(bytes, 0, bytes.length);
        send(now, bytes.length, null, "", at -> arrival.arrive(at, bytes));
    }

    /** Sends an object, as a datagram without a length. {@code content} summarizes it, and may be empty. */
    public void send(long now, Object message, String content, LongConsumer arrival) {
        send(now, 0, message, content, arrival);
    }

    private @Nullable Journey datagram(long now, int length, @Nullable Object message) {
        return rules.isEmpty() ? null : journey(now, length, true, message);
    }

    private void note(long now, int length, long travel, String content) {
        line.sent(length, travel);
        tap.segment(way, length, now, travel, content);
    }

    private void send(long now, int length, @Nullable Object message, String content, LongConsumer arrival) {
        Journey packet = datagram(now, length, message);
        Verdict verdict = judge(packet);
        for (int i = verdict.copies(); i > 0; i--) {
            long travel = latency() + verdict.nanos();
            if (local()) {
                travel = Math.max(travel, line.lastArrival - now);
                line.lastArrival = now + travel;
            }
            long datagram = tap.newDatagram();
            tap.transfers(datagram, 0, 1, false);
            note(now, length, travel, content);
            tap.transferEnds();
            queue.at(now + travel, due -> arrive(due, packet != null ? packet : datagram(now, length, message), at -> {
                tap.transfers(datagram, 0, 1, true);
                arrival.accept(at);
                tap.transferEnds();
            }));
        }
        if (verdict.copies() == 0) {
            note(now, length, lost(), content);
        }
    }

    /**
     * A packet is about to arrive: {@code arrival} happens now, unless it was caught on its way for a while or for good. Null stands for a
     * {@link #packet} without data that has set out before there were rules.
     */
    public void arrive(long now, @Nullable Journey sent, LongConsumer arrival) {
        Journey packet = sent != null ? sent : packet(now, 0);
        if (!holds(packet, now, at -> arrive(at, packet, arrival)) && !cut(packet)) {
            arrival.accept(now);
        }
    }

    /** Whether a packet that is due at a time is held on its way; if so, {@code arrival} happens when it is released. */
    public boolean holds(@Nullable Journey packet, long due, LongConsumer arrival) {
        return packet != null && !local() && rules.hold(packet, due, arrival);
    }

    /** Whether a packet that would arrive now was caught by a partition on its way. */
    public boolean cut(@Nullable Journey packet) {
        boolean cut = isBlocked(packet);
        if (cut) {
            lost();
        }
        return cut;
    }

    /** Does the same as {@link #cut}, but records no event. */
    public boolean isBlocked(@Nullable Journey packet) {
        return !local() && (isSilent() || packet != null && rules.block(packet));
    }

    /** Returns whether a rule would hold or stop a packet that is due now. */
    public boolean wouldStop(@Nullable Journey packet, long now) {
        return packet != null && !local() && rules.wouldStop(packet, now);
    }

    /**
     * Returns whether {@code picked} selects a TCP packet that has set out on this link. Such packets differ only in their length, and those
     * of the handshake have none.
     */
    public boolean carries(long now, Predicate<Journey> picked) {
        for (int length = 0; length >= 0; length = lengths == null ? -1 : lengths.nextSetBit(length + 1)) {
            if (picked.test(journey(now, length, false, null))) {
                return true;
            }
        }
        return false;
    }

    /** How many of {@code length} bytes go into the next segment. */
    public int segment(int length) {
        int most = Math.min(length, mss());
        return most > 1 && draws.below(SPLIT_ONE_IN) == 0 ? 1 + draws.below(most - 1) : most;
    }

    /** Largest segment. */
    public int mss() {
        return local() ? LOOPBACK_MSS : MSS;
    }

    /**
     * How many bytes TCP buffers before they are sent if the program has not said it. With the receiver's 64 KiB that is what Linux
     * 6.18 takes: 4.3 MB over loopback, 0.83 MB over Ethernet.
     */
    public int sendBuffer() {
        return network.isShortOfMemory() ? 64 << 10 : local() ? 4 << 20 : SEND_BUFFER;
    }

    /** Notes something that happens where the link begins; {@code detail} ends before the name of the host where it ends. */
    public void note(Supplier<String> detail) {
        tap.event(from, to, detail);
    }

    /** Notes that the host where the link begins has received bytes that belong to no recognized message. */
    public void noteReceived(long length) {
        tap.received(from, to, length);
    }

    /** Notes that a connection over this link fails at its beginning. */
    public void noteFailure(String reason) {
        tap.failed(from, to, reason);
    }

    /** Like {@link #note}, for an event that rarely explains a failure. */
    public void noteRoutine(Supplier<String> detail) {
        tap.routine(from, to, detail);
    }

    /** Records that the host where the link begins sends or receives a protocol message. */
    public void noteMessage(boolean isSent, String summary) {
        tap.message(from, to, isSent, summary);
    }

    /** Reports a datagram, or a write to a connection. */
    public void noteSent(byte[] bytes, int offset, int length) {
        tap.sent(to, bytes, offset, length);
    }

    private static int numberOf(@Nullable HostStack host) {
        return host == null ? NOWHERE : host.number();
    }

    /** Whether nobody on the same Ethernet answers for the target's address. */
    public boolean isUnanswered() {
        HostStack sender = way.from;
        return sender != null && (way.to == null ? sender.isNear(way.target.getAddress()) : way.to.isOff());
    }

    /** Whether the sender has lost its power since the link was made, and the sockets at its ends with it. */
    public boolean isForgotten() {
        return way.from != null && way.from.boots() != boots;
    }

    /** The same way for a kernel that has started anew. */
    public Link renewed() {
        return isForgotten() && !isDropped ? new Link(network, way) : this;
    }

    private boolean isSilent() {
        return isDropped || way.to == null || way.to.isOff();
    }

    /** Drops all packets from now on, including those on their way. */
    public void drop() {
        isDropped = true;
    }

    /** Returns whether {@link #drop} was called. */
    public boolean isDropped() {
        return isDropped;
    }

    /** Whether it begins and ends at the same host. */
    public boolean local() {
        return from == to;
    }

    private long lost() {
        tap.lost(from, to);
        return LOST;
    }

    private Verdict judge(@Nullable Journey packet) {
        if (packet != null) {
            rules.observe(packet);
        }
        if (isForgotten() || isSilent()) {
            return Verdict.LOSE;
        }
        Verdict verdict = local() || packet == null ? Verdict.PASS : rules.judge(packet, draws);
        // TCP and UDP find a wrong byte by the checksum, and drop the packet (RFC 1122, 4.1.3.4).
        return verdict.corrupted() ? Verdict.LOSE : verdict;
    }

    private long travel(Verdict verdict) {
        return verdict.copies() == 0 ? lost() : latency() + verdict.nanos();
    }

    private long latency() {
        return (local() ? Latency.LOOPBACK : rules.latency()).draw(draws);
    }

    private Journey journey(long now, int length, boolean datagram, @Nullable Object message) {
        int fragments = datagram ? Math.ceilDiv(length + UDP_HEADER, FRAGMENT) : 1;
        return new Journey(now, from, to, way.source, way.target, length, datagram, message, fragments);
    }

    /**
     * From one socket to another.
     *
     * @param from   null if nobody has the address
     * @param source what {@code from} sends from
     * @param to     null if nobody has the address
     * @param target what {@code to} receives at
     */
    public record Way(@Nullable HostStack from, InetSocketAddress source, @Nullable HostStack to,
            InetSocketAddress target) {
    }

    /** What becomes of a datagram that arrives. */
    @FunctionalInterface
    public interface Arrival {
        /** It arrives with these bytes. */
        void arrive(long now, byte[] bytes);
    }
}
