package dev.detsim.net.model.rule;

import dev.detsim.Verdict;
import dev.detsim.core.random.Draws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The latency of all links and the faults in force. The older rule is asked first, and verdicts add up until one loses the
 * packet.
 */
public final class LinkRules {
    private final Consumer<String> effective;
    private final List<Rule> rules = new ArrayList<>();
    private Latency latency = Latency.LAN;
    private @Nullable Consumer<Journey> observer;
    private Impacts impacts = (_, _, _) -> {};
    private long held;

    /** Takes each effect of a rule on a packet. */
    @FunctionalInterface
    public interface Impacts {
        /** Takes the verdict, which is null if the rule holds the packet. */
        void add(Rule rule, Journey packet, @Nullable Verdict verdict);
    }

    /** No faults; {@code effective} is told of each effect that one has. */
    public LinkRules(Consumer<String> effective) {
        this.effective = effective;
    }

    /** The latency of every packet from now on. */
    public void latency(Latency value) {
        latency = value;
    }

    /** The latency of a packet that no fault holds up. */
    public Latency latency() {
        return latency;
    }

    /** Puts a fault in force. */
    public void add(Rule rule) {
        rules.add(rule);
    }

    /** Ends a fault; equal rules are different faults. Does nothing if it is not in force. */
    public void remove(Rule rule) {
        rules.removeIf(each -> each == rule);
    }

    /** Sets what sees each packet that sets out, also within a host; null for nothing. */
    public void observer(@Nullable Consumer<Journey> value) {
        observer = value;
    }

    /** Sets what sees the effects of the rules. */
    public void impacts(Impacts value) {
        impacts = value;
    }

    /** Shows a packet that sets out to the observer. */
    public void observe(Journey packet) {
        if (observer != null) {
            observer.accept(packet);
        }
    }

    /** Whether no fault is in force and nothing observes packets: then there is nothing to ask. */
    public boolean isEmpty() {
        return rules.isEmpty() && observer == null;
    }

    /** What the rules say about a packet that sets out now. */
    public Verdict judge(Journey packet, Draws draws) {
        Verdict sum = Verdict.PASS;
        for (int i = 0; i < rules.size() && sum.copies() > 0; i++) {
            Verdict verdict = rules.get(i).judge(packet, draws);
            if (!verdict.equals(Verdict.PASS)) {
                effective.accept(rules.get(i).name());
                impacts.add(rules.get(i), packet, verdict);
                sum = sum.and(verdict);
            }
        }
        return sum;
    }

    /** Whether a rule stops a packet that is about to arrive. */
    public boolean block(Journey packet) {
        for (int i = 0; i < rules.size(); i++) {
            if (rules.get(i).blocks(packet)) {
                effective.accept(rules.get(i).name());
                impacts.add(rules.get(i), packet, Verdict.LOSE);
                return true;
            }
        }
        return false;
    }

    /** Returns whether a rule would hold or stop a packet that is due now. That counts as no effect. */
    public boolean wouldStop(Journey packet, long now) {
        for (int i = 0; i < rules.size(); i++) {
            if (rules.get(i).holder(packet, now) != null || rules.get(i).blocks(packet)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a rule holds a packet that is due at a time; if so, {@code arrival} happens later. */
    public boolean hold(Journey packet, long due, LongConsumer arrival) {
        Hold hold = holder(packet, due);
        return hold != null && hold.waiting.add(new Hold.Held(++held, packet, arrival));
    }

    private @Nullable Hold holder(Journey packet, long due) {
        for (int i = 0; i < rules.size(); i++) {
            Hold hold = rules.get(i).holder(packet, due);
            if (hold != null) {
                effective.accept(hold.name());
                impacts.add(rules.get(i), packet, null);
                return hold;
            }
        }
        return null;
    }

    /**
     * Empties holds that are no longer in force, and returns the arrivals of their packets in the original order. A packet that another hold
     * selects moves there, and keeps its place in that order.
     */
    public List<LongConsumer> release(List<Hold> ended, long now) {
        List<Hold.Held> packets = new ArrayList<>();
        for (Hold hold : ended) {
            packets.addAll(hold.waiting);
            hold.waiting.clear();
        }
        packets.sort(Comparator.comparingLong(Hold.Held::number));
        List<LongConsumer> arrivals = new ArrayList<>();
        for (Hold.Held packet : packets) {
            Hold next = holder(packet.packet(), now);
            if (next == null) {
                arrivals.add(packet.arrival());
            } else {
                next.waiting.add(packet);
            }
        }
        return arrivals;
    }
}
