package dev.detsim.net.model.rule;

import dev.detsim.Verdict;
import dev.detsim.core.random.Draws;
import java.util.BitSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A fault of the network. It judges every packet between two different hosts when it sets out. */
public interface Rule {
    /** The name under which its effects are counted. */
    String name();

    /** Judges a packet that sets out now. */
    default Verdict judge(Journey packet, Draws draws) {
        return Verdict.PASS;
    }

    /** Whether there is no way for a packet that is about to arrive. */
    default boolean blocks(Journey packet) {
        return false;
    }

    /** Returns where a packet that is due at a time has to wait; null if it need not. */
    default @Nullable Hold holder(Journey packet, long due) {
        return null;
    }

    /** What {@code from} sends to {@code to} does not arrive; the other way neither if {@code bothWays}. */
    record Partition(String name, BitSet from, BitSet to, boolean bothWays) implements Rule {
        @Override
        public Verdict judge(Journey packet, Draws draws) {
            return blocks(packet) ? Verdict.LOSE : Verdict.PASS;
        }

        @Override
        public boolean blocks(Journey packet) {
            return separates(packet.from(), packet.to());
        }

        /** Returns whether it cuts the link from one host to another. */
        public boolean separates(int source, int target) {
            return cuts(source, target) || bothWays && cuts(target, source);
        }

        private boolean cuts(int source, int target) {
            return source >= 0 && target >= 0 && from.get(source) && to.get(target);
        }
    }

    /** Nothing arrives. */
    record Cut() implements Rule {
        @Override
        public String name() {
            return "cut";
        }

        @Override
        public Verdict judge(Journey packet, Draws draws) {
            return Verdict.LOSE;
        }

        @Override
        public boolean blocks(Journey packet) {
            return true;
        }
    }

    /** Each packet is struck with probability {@code rate}: it gets this verdict. */
    record Chance(String name, double rate, Verdict verdict) implements Rule {
        @Override
        public Verdict judge(Journey packet, Draws draws) {
            // A datagram is lost with any of its fragments, but the kernel drops a fragment that comes twice.
            boolean isPerFragment = packet.fragments() > 1 && verdict.copies() <= 1;
            return draws.chance(isPerFragment ? 1 - StrictMath.pow(1 - rate, packet.fragments()) : rate) ? verdict
                    : Verdict.PASS;
        }
    }

    /** Each packet takes longer. */
    record Slow(Latency more) implements Rule {
        @Override
        public String name() {
            return "slow-link";
        }

        @Override
        public Verdict judge(Journey packet, Draws draws) {
            return late(more.draw(draws));
        }
    }

    /** Each packet takes {@code nanos} longer, but is not delayed beyond the time {@code end}. */
    record Steady(long nanos, long end) implements Rule {
        @Override
        public String name() {
            return "slow-link";
        }

        @Override
        public Verdict judge(Journey packet, Draws draws) {
            return late(Math.max(0, Math.min(nanos, end - packet.begin())));
        }
    }

    /** Each packet is late with probability {@code rate}. */
    record Reordering(double rate, Latency more) implements Rule {
        @Override
        public String name() {
            return "reordering";
        }

        @Override
        public Verdict judge(Journey packet, Draws draws) {
            return draws.chance(rate) ? late(more.draw(draws)) : Verdict.PASS;
        }
    }

    /** A rule of the test's own. */
    record Own(Function<Journey, Verdict> judgement) implements Rule {
        @Override
        public String name() {
            return "rule";
        }

        @Override
        public Verdict judge(Journey packet, Draws draws) {
            return judgement.apply(packet);
        }
    }

    /** A rule for the packets that are picked. */
    record Only(Predicate<Journey> picked, Rule rule) implements Rule {
        @Override
        public String name() {
            return rule.name();
        }

        @Override
        public Verdict judge(Journey packet, Draws draws) {
            return picked.test(packet) ? rule.judge(packet, draws) : Verdict.PASS;
        }

        @Override
        public boolean blocks(Journey packet) {
            return rule.blocks(packet) && picked.test(packet);
        }

        @Override
        public @Nullable Hold holder(Journey packet, long due) {
            Hold hold = rule.holder(packet, due);
            return hold != null && picked.test(packet) ? hold : null;
        }
    }

    /** The verdict on a packet that takes so many nanoseconds more. */
    static Verdict late(long nanos) {
        return new Verdict(1, false, nanos);
    }
}
