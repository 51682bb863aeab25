package dev.detsim.net.model.tcp;

import dev.detsim.Verdict;
import dev.detsim.core.random.Draws;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.Network;
import dev.detsim.net.model.Pollable;
import dev.detsim.net.model.Tap;
import dev.detsim.net.model.rule.Rule;
import dev.detsim.net.protocol.Conversation;
import dev.detsim.net.protocol.Protocols;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A small network on a table: hosts 1, 2, 3, … at 10.0.0.n, a clock that the test moves, and a record of what was seen. */
final class Lab implements Tap {
    static final int PORT = 7000;
    final Network network;
    final List<String> log = new ArrayList<>();
    final Map<String, Integer> effective = new TreeMap<>();
    long now;
    long segments;
    long lost;

    Lab(long seed) {
        network = new Network(purpose -> new Draws(seed, purpose), this);
    }

    HostStack host(int number) {
        return network.host(number, at(number).getAddress());
    }

    static InetSocketAddress at(int number) {
        return at("10.0.0." + number, PORT);
    }

    static InetSocketAddress at(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    Listener listen(int number) throws ErrnoException {
        return listen(number, 50);
    }

    Listener listen(int number, int backlog) throws ErrnoException {
        return listen(number, at("0.0.0.0", PORT), backlog);
    }

    Listener listen(int number, InetSocketAddress address, int backlog) throws ErrnoException {
        return Listener.open(host(number).bind(now, address, true, false), backlog, TcpSettings.DEFAULT);
    }

    boolean acceptable(Listener listener) {
        return listener.ready(now, Pollable.READ) != 0;
    }

    boolean readable(Endpoint endpoint) {
        return endpoint.ready(now, Pollable.READ) != 0;
    }

    boolean writable(Endpoint endpoint) {
        return endpoint.ready(now, Pollable.WRITE) != 0;
    }

    Endpoint connect(int from, int to) throws ErrnoException {
        return connect(from, at(to));
    }

    Endpoint connect(int from, InetSocketAddress to) throws ErrnoException {
        return Endpoint.connect(now, host(from).bindFor(now, to), to, TcpSettings.DEFAULT);
    }

    /** A connection from host 1 to host 2. */
    Pair pair() throws ErrnoException {
        return pair(1, 2);
    }

    Pair pair(int from, int to) throws ErrnoException {
        Listener listener = listen(to);
        Endpoint client = connect(from, to);
        until(Duration.ofMinutes(2), () -> acceptable(listener));
        return new Pair(client, listener.accept(), listener);
    }

    record Pair(Endpoint client, Endpoint server, Listener listener) {
    }

    Rule cut(int from, int to) {
        return install(new Rule.Partition("partition", hosts(from), hosts(to), true));
    }

    Rule cutOneWay(int from, int to) {
        return install(new Rule.Partition("one-way", hosts(from), hosts(to), false));
    }

    static Rule loss(double rate) {
        return new Rule.Chance("loss", rate, Verdict.LOSE);
    }

    <R extends Rule> R install(R rule) {
        network.rules().add(rule);
        return rule;
    }

    void heal(Rule rule) {
        network.rules().remove(rule);
    }

    private static BitSet hosts(int number) {
        BitSet set = new BitSet();
        set.set(number);
        return set;
    }

    /** Lets time pass. */
    void pass(Duration time) {
        until(time, () -> false);
    }

    /** Lets time pass until {@code holds}, at most {@code time}; whether it does. */
    boolean until(Duration time, BooleanSupplier holds) {
        long end = now + time.toNanos();
        while (!holds.getAsBoolean()) {
            long next = network.queue().next();
            if (next > end) {
                now = end;
                return false;
            }
            now = next;
            network.queue().run(now);
        }
        return true;
    }

    int write(Endpoint endpoint, String text) throws ErrnoException {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return endpoint.write(now, bytes, 0, bytes.length);
    }

    /** What can be read now; {@code "<end>"} at the end. */
    String read(Endpoint endpoint) throws ErrnoException {
        byte[] bytes = new byte[1 << 16];
        int n = endpoint.read(now, bytes, 0, bytes.length);
        return n < 0 ? "<end>" : new String(bytes, 0, n, StandardCharsets.ISO_8859_1);
    }

    @Override
    public void segment(Link.Way way, int length, long at, long travel, String content) {
        segments++;
        lost += travel < 0 ? 1 : 0;
        log.add(at + " " + way.source() + ">" + way.target() + " " + travel);
    }

    @Override
    public void arrived(long connection, long at, long length) {
        log.add(at + " #" + connection + " +" + length);
    }

    @Override
    public void bytes(byte[] bytes, int from, int length) {
        log.add(new String(bytes, from, length, StandardCharsets.ISO_8859_1));
    }

    @Override
    public void effective(String kind) {
        effective.merge(kind, 1, Integer::sum);
    }

    @Override
    public void event(int station, int peer, Supplier<String> detail) {
        log.add(now + " " + station + " " + detail.get() + " " + peer);
    }

    @Override
    public void lost(int station, int peer) {
        event(station, peer, () -> "loses a packet to");
    }

    @Override
    public Conversation newConversation() {
        return Conversation.open(new Protocols(null));
    }

    @Override
    public void message(int station, int peer, boolean isSent, String summary) {
        event(station, peer, () -> summary);
    }

    @Override
    public void connected() {
        log.add("connected");
    }
}
