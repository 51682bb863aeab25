package dev.detsim.workload;

import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A lasting failure of a minority of the servers, as in TigerBeetle's liveness mode. Ordinary faults end by themselves, which hides a system that
 * waits for a failed server.
 *
 * @param servers the servers that fail
 */
record MinorityFailure(Kind kind, List<Node> servers) {
    static final int FEWEST_SERVERS = 3;
    /** One seed in so many has such a failure. */
    private static final int RARITY = 3;
    /** Selects a random stream that no turn of a client uses. */
    private static final long STREAM = Long.MIN_VALUE;
    /** Half of the failures are partitions, because only they leave a deposed leader running. */
    private static final List<Kind> KINDS =
            List.of(Kind.PARTITION, Kind.PARTITION, Kind.PARTITION, Kind.PARTITION, Kind.CANNOT_SEND,
                    Kind.CANNOT_RECEIVE, Kind.PAUSE, Kind.KILL);

    /** What happens to the minority. */
    enum Kind {
        PARTITION("is cut off"), CANNOT_SEND("cannot send"), CANNOT_RECEIVE("cannot receive"), PAUSE("is paused"),
        KILL("is killed");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    /** Returns the failure of a seed, if it has one. A system that is tested without crashes may not survive a kill, and gets a pause instead. */
    static Optional<MinorityFailure> of(long seed, List<Node> all, boolean mayKill) {
        var random = new SplittableRandom(new SplittableRandom(seed).nextLong() + STREAM).split();
        if (random.nextInt(RARITY) != 0) {
            return Optional.empty();
        }
        var left = new ArrayList<>(all.stream().distinct().toList());
        var chosen = new ArrayList<Node>();
        for (int count = 1 + random.nextInt((left.size() - 1) / 2); count > 0; count--) {
            chosen.add(left.remove(random.nextInt(left.size())));
        }
        Kind kind = KINDS.get(random.nextInt(KINDS.size()));
        return Optional.of(new MinorityFailure(kind == Kind.KILL && !mayKill ? Kind.PAUSE : kind,
                all.stream().distinct().filter(chosen::contains).toList()));
    }

    /** Returns whether the failed servers can still answer their clients. */
    boolean isOfNetwork() {
        return kind != Kind.PAUSE && kind != Kind.KILL;
    }

    /** Injects the failure. A client that has a node of its own stays on the side of its server. */
    Fault inject(Sim sim, Options options) {
        var majority = side(options, options.servers.stream().filter(server -> !servers.contains(server)).toList());
        var minority = side(options, servers);
        var shared = majority.stream().filter(minority::contains).toList();
        majority.removeAll(shared);
        minority.removeAll(shared);
        var running = servers.stream().filter(Node::isRunning).toList();
        return switch (kind) {
            case PARTITION -> sim.network().partition(minority, majority);
            case CANNOT_SEND -> sim.network().partitionOneWay(minority, majority);
            case CANNOT_RECEIVE -> sim.network().partitionOneWay(majority, minority);
            case PAUSE -> {
                running.forEach(Node::pause);
                yield () -> running.forEach(Node::resume);
            }
            case KILL -> {
                running.forEach(Node::kill);
                yield () -> running.stream().filter(server -> !server.isRunning()).forEach(Node::start);
            }
        };
    }

    private static List<Node> side(Options options, List<Node> own) {
        var clients = IntStream.range(0, options.nodes.size())
                .filter(index -> own.contains(options.servers.get(index % options.servers.size())))
                .mapToObj(options.nodes::get).filter(node -> !options.servers.contains(node));
        return Stream.concat(own.stream(), clients).distinct().collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns a phrase such as {@code the minority [n2] is cut off}. */
    String text() {
        return "the minority " + servers + " " + kind.text;
    }
}
