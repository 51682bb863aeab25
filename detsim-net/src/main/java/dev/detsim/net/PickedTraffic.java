package dev.detsim.net;

import static java.util.Objects.requireNonNull;

import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.Packet;
import dev.detsim.Traffic;
import dev.detsim.Verdict;
import dev.detsim.core.driver.FaultImpacts;
import dev.detsim.core.trace.Payload.FaultChange.Cut;
import dev.detsim.net.model.rule.Bandwidth;
import dev.detsim.net.model.rule.Hold;
import dev.detsim.net.model.rule.Journey;
import dev.detsim.net.model.rule.Latency;
import dev.detsim.net.model.rule.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The packets that a predicate is true for; those of the whole network, {@link SimulatedNetwork}, are all. */
class PickedTraffic implements Traffic {
    private static final int LAST_PORT = 65535;
    /** Virtual time has room for 292 years. */
    private static final Duration LONGEST = Duration.ofDays(36_525);
    final FaultsInForce faults;
    private final Selection selection;
    /** For each filter that was applied, the node that it selects; empty for a filter of another kind. */
    private final List<Optional<String>> filters;

    PickedTraffic(FaultsInForce faults, Selection selection, List<Optional<String>> filters) {
        this.faults = faults;
        this.selection = selection;
        this.filters = filters;
    }

    private PickedTraffic and(Selection narrower) {
        return and(narrower, Optional.empty());
    }

    private PickedTraffic and(Selection narrower, Optional<String> node) {
        List<Optional<String>> more = new ArrayList<>(filters);
        more.add(node);
        return new PickedTraffic(faults, narrower, more);
    }

    @Override
    public Traffic from(Node node) {
        int number = faults.number(node);
        return and(selection.over((from, _) -> from == number, " from " + node.name()), Optional.of(node.name()));
    }

    @Override
    public Traffic to(Node node) {
        int number = faults.number(node);
        return and(selection.over((_, to) -> to == number, " to " + node.name()), Optional.of(node.name()));
    }

    /** Selects the packets from any of these nodes. */
    final PickedTraffic fromAny(List<? extends Node> nodes) {
        BitSet numbers = faults.numbers(nodes);
        return and(selection.over((from, _) -> from >= 0 && numbers.get(from),
                " from " + String.join(", ", nodes.stream().map(Node::name).toList())));
    }

    /** Selects the packets to any of these nodes. */
    final PickedTraffic toAny(List<? extends Node> nodes) {
        BitSet numbers = faults.numbers(nodes);
        return and(selection.over((_, to) -> to >= 0 && numbers.get(to),
                " to " + String.join(", ", nodes.stream().map(Node::name).toList())));
    }

    @Override
    public Traffic port(int port) {
        if (port < 1 || port > LAST_PORT) {
            throw new IllegalArgumentException("port [" + port + "]: expected 1 to " + LAST_PORT);
        }
        return and(selection.onPort(port));
    }

    @Override
    public Traffic only(Predicate<Packet> condition) {
        requireNonNull(condition, "packet filter [null]: expected a predicate");
        return and(selection.matching(packet -> Boolean.TRUE
                .equals(faults.context.ask("the packet filter", () -> condition.test(faults.packet(packet))))));
    }

    @Override
    public Fault loss(double rate) {
        return strike("loss", rate, Verdict.LOSE, rate == 1 ? Reach.OUTAGE : Reach.ALL);
    }

    @Override
    public Fault duplication(double rate) {
        return strike("duplication", rate, Verdict.DOUBLE, Reach.DATAGRAMS);
    }

    @Override
    public Fault corruption(double rate) {
        return strike("corruption", rate, Verdict.CORRUPT, Reach.ALL);
    }

    private Fault strike(String fault, double rate, Verdict verdict, Reach reach) {
        Rule chance = new Rule.Chance(fault, checked(fault, rate), verdict);
        return install(fault, reach, reach == Reach.DATAGRAMS ? new Rule.Only(Journey::datagram, chance) : chance,
                fault + " of " + percent(rate) + " of");
    }

    @Override
    public Fault reordering(double rate, Duration most) {
        return reordering(rate, between(Duration.ZERO, most));
    }

    final Fault reordering(double rate, Latency more) {
        return install("reordering", Reach.ALL, new Rule.Reordering(checked("reordering", rate), more),
                "reordering of " + percent(rate) + " of");
    }

    @Override
    public Fault slow(Duration least, Duration most) {
        return install("slow", Reach.ALL, new Rule.Slow(between(least, most)),
                "extra latency of " + least.toMillis() + " to " + most.toMillis() + " ms for");
    }

    @Override
    public Fault longTail(Duration median, Duration rarely) {
        return install("longTail", Reach.ALL,
                new Rule.Slow(new Latency.LongTail(nanos("median latency", median), nanos("tail latency", rarely))),
                "extra latency (median " + median.toMillis() + " ms, tail " + rarely.toMillis() + " ms) for");
    }

    @Override
    public Fault bandwidth(long bytesPerSecond, Duration queue) {
        return install("bandwidth", Reach.BYTES, new Bandwidth(bytesPerSecond, nanos("queue duration", queue)),
                "bandwidth limit of " + bytesPerSecond + " bytes/s for");
    }

    /** A random hold has no exact beginning, so it also takes the acknowledgements that have arrived and that no sender has looked at. */
    @Override
    public Fault hold() {
        var watch = faults.scripted.watch("hold", selection, Reach.ALL);
        return install(new Hold(watch == null ? 0 : faults.context.now()), "hold on", Optional.empty(), watch);
    }

    @Override
    public Fault cut() {
        Optional<String> isolated = filters.size() == 1 ? filters.getFirst() : Optional.empty();
        return install(new Rule.Cut(), "loss of all", isolated.map(node -> new Cut(List.of(node), List.of())),
                faults.scripted.watch("cut", selection, Reach.OUTAGE));
    }

    @Override
    public int reset() {
        return faults.scripted.once("reset", selection,
                () -> faults.reset("reset", selection.picked(), selection.name(), FaultImpacts.EVERYWHERE, true));
    }

    @Override
    public int silence() {
        return faults.scripted.once("silence", selection, () -> faults.silence(selection.picked(), Integer.MAX_VALUE));
    }

    @Override
    public Fault rule(Function<Packet, Verdict> rule) {
        requireNonNull(rule, "rule [null]: expected a function");
        return install("rule", Reach.OUTAGE, new Rule.Own(packet -> judge(rule, packet)), "custom rule for");
    }

    private Verdict judge(Function<Packet, Verdict> rule, Journey packet) {
        Verdict verdict = faults.context.ask("the packet rule",
                () -> requireNonNull(rule.apply(faults.packet(packet)),
                        "verdict [null]: expected a Verdict, such as PASS"));
        return verdict == null ? Verdict.PASS : verdict;
    }

    /** Installs the rule for the method {@code verb}. */
    final Fault install(String verb, Reach reach, Rule rule, String what) {
        return install(rule, what, Optional.empty(), faults.scripted.watch(verb, selection, reach));
    }

    private Fault install(Rule rule, String what, Optional<Cut> cut, ScriptedFaults.@Nullable Watch watch) {
        return faults.install(new Rule.Only(watch == null ? selection.picked() : watch.picked(), rule),
                what + " " + selection.name(), cut, watch);
    }

    /** A uniform latency. */
    static Latency between(Duration least, Duration most) {
        return new Latency.Uniform(nanos("minimum latency", least), nanos("maximum latency", most));
    }

    private static long nanos(String what, Duration duration) {
        requireNonNull(duration, () -> what + " [null]: expected a duration");
        if (duration.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(what + " [" + duration + "]: expected at most 100 years");
        }
        return duration.toNanos();
    }

    private static double checked(String fault, double rate) {
        if (!(rate >= 0 && rate <= 1)) {
            throw new IllegalArgumentException(fault + " rate [" + rate + "]: expected a probability from 0 to 1");
        }
        return rate;
    }

    private static String percent(double rate) {
        return Math.round(rate * 1000) / 10.0 + "%";
    }
}
