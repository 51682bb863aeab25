package dev.detsim.core.plan;

import dev.detsim.Delays;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Recording;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An endless, fixed sequence of plans near a saved one. All have its seed, options, operations and faults. Three kinds take turns:
 *
 * <ul>
 * <li>a delay is moved to each of its {@link NearbyPositions}, in order;
 * <li>the delays are kept or moved a little, under another variant of the seed's schedule;
 * <li>the seed chooses the delays too, as in a sweep.
 * </ul>
 *
 * The last two may also inject all faults somewhat earlier or later, because the timing of the program has changed.
 */
final class Variants {
    /** A plan with more delays than this was not shrunk, and moving one of them is unlikely to matter. */
    private static final int FEW_DELAYS = 8;
    /** The least nanoseconds to which a delay is lengthened. */
    static final long LEAST_LONGER = 1_000_000;
    /** The most nanoseconds to which a delay is lengthened. Sweeps inject this much anywhere, so a correct program survives it. */
    static final long MOST_LONGER = 32_000_000;
    /** Faults move by up to 2<sup>n</sup> nanoseconds, with n between these: 65 µs to 0.5 s. */
    private static final int LEAST_SHIFT = 16;
    private static final int MOST_SHIFT = 29;

    private final RunPlan plan;
    private final List<Delay> listed;
    /** The first few of the listed delays. */
    private final List<NearbyPositions> delays;
    /** An old plan without a failure, faults or delays may be one whose last delay a user has deleted, to see it pass. */
    private final boolean staysCalm;
    private final boolean isOld;
    private final Iterator<RunPlan> moved;
    private int number;
    private int random;
    private long choices;

    /** Creates the variants of a plan, given the positions that its run has reached. */
    Variants(SavedPlan saved, Recording run) {
        plan = saved.plan();
        listed = plan.threads().holdUps().orElse(List.of());
        delays = listed.stream().limit(FEW_DELAYS).map(delay -> new NearbyPositions(delay, run)).toList();
        isOld = saved.origin() == SavedPlan.Origin.UNCHECKED;
        staysCalm = plan.failure().isEmpty() && plan.threads().isCalm() && listed.isEmpty()
                && plan.faults().orElse(List.of()).isEmpty();
        int ranks = listed.size() > FEW_DELAYS ? 0 : delays.stream().mapToInt(NearbyPositions::size).max().orElse(0);
        moved = IntStream.range(0, ranks).boxed().flatMap(this::movedTo).distinct().filter(one -> !one.equals(listed))
                .map(one -> plan
                        .scheduled(plan.threads().withVariant(plan.threads().variant()).delayed(Optional.of(one))))
                .iterator();
    }

    /** Returns whether each delay still names a method that runs. An earlier release's plan needs such a delay, because its timing is lost. */
    boolean isNear() {
        return whyUnanchored().isEmpty() && (!isOld || (!listed.isEmpty() && listed.size() <= FEW_DELAYS));
    }

    /** Returns why the variants do not cover the code that the delays were in. A plan that was not shrunk needs only one of its delays. */
    Optional<String> whyUnanchored() {
        boolean hasEnough = listed.size() > FEW_DELAYS && delays.stream().anyMatch(NearbyPositions::isAnchored);
        return delays.stream().filter(near -> !near.isAnchored() && !hasEnough).findFirst()
                .map(near -> (near.delay().methods().isEmpty() ? "[%s] names no method"
                        : "the run no longer reaches the method of [%s]").formatted(near.delay().line()));
    }

    RunPlan next() {
        if (number++ % 3 < 2 && moved.hasNext()) {
            return moved.next();
        }
        int variant = plan.threads().variant() % 1_000_000 + ++random;
        RunPlan other = plan.scheduled(random % 2 == 0 && !staysCalm ? chosenBySeed(variant) : perturbed(variant));
        return plan.faults().filter(_ -> choose(2) == 0).map(this::shifted).map(other::struck).orElse(other);
    }

    /** Moves all delays together, then each of them, and then tries each of them alone and for longer. */
    private Stream<List<Delay>> movedTo(int rank) {
        Stream<List<Delay>> each = IntStream.range(0, delays.size()).mapToObj(index -> {
            List<Delay> all = new ArrayList<>(listed);
            all.set(index, delays.get(index).moved(rank));
            return List.copyOf(all);
        });
        return Stream.of(Stream.of(delays.stream().map(near -> near.moved(rank)).toList()), each,
                delays.stream().map(near -> near.moved(rank))
                        .flatMap(one -> Stream.of(List.of(longer(one, 4 * one.nanos())),
                                List.of(longer(one, MOST_LONGER)))))
                .flatMap(lists -> lists);
    }

    /** A preemption becomes a delay, because the thread that it names may have another number now. */
    private Delay longer(Delay delay, long wanted) {
        if (plan.threads().often() == Delays.NONE
                || delay.position().filter(at -> at.visit() == Position.EVERY).isPresent()) {
            return delay;
        }
        return new Delay(delay.at(), Math.max(delay.nanos(), Math.clamp(wanted, LEAST_LONGER, MOST_LONGER)),
                delay.withProcess(), Optional.empty());
    }

    private ThreadPlan perturbed(int variant) {
        List<Delay> all = new ArrayList<>(listed);
        for (int index = 0; index < delays.size(); index++) {
            Delay delay = choose(2) == 0 ? listed.get(index) : delays.get(index).moved(choose(1 + random));
            all.set(index, choose(4) == 0 ? longer(delay, delay.nanos() << choose(4)) : delay);
        }
        return plan.threads().withVariant(variant).delayed(plan.threads().holdUps().map(_ -> List.copyOf(all)));
    }

    /** Keeps the points in plain memory, without which a race there cannot happen. */
    private ThreadPlan chosenBySeed(int variant) {
        ThreadPlan threads = plan.threads();
        Optional<SwitchRates> rates = threads.switches()
                .filter(old -> (old.plain() || !threads.isCalm()) && choose(2) == 0)
                .map(old -> threads.isCalm() ? new SwitchRates(8 << choose(4), 4, 16, true, old.libraries())
                        .underFaults(old.coarse(), old.throttled()) : old);
        return new ThreadPlan(rates, choose(2) == 0 ? threads.speeds() : List.of(), threads.often(), Optional.empty(),
                Optional.empty(), false, variant);
    }

    /** Moves all faults by the same time, so that they overlap as before. A fault that counts effects may wait for a neighboring one. */
    private List<FaultEvent> shifted(List<FaultEvent> faults) {
        int range = 1 << (LEAST_SHIFT + choose(MOST_SHIFT - LEAST_SHIFT + 1));
        long earliest =
                faults.stream().filter(FaultEvent::isTimed).mapToLong(FaultEvent::at).min().orElse(0);
        long shift = Math.max(-earliest / 2, choose(2 * range) - range);
        return faults.stream().map(fault -> fault.place()
                .map(place -> fault.before(place.at(neighbor(place.number())), fault.duration()))
                .orElseGet(() -> fault.movedTo(fault.at() + shift).before(fault.counting(),
                        fault.effect() == 0 ? 0 : neighbor(fault.effect()))))
                .toList();
    }

    private int neighbor(int count) {
        return choose(2) == 0 ? count : Math.max(1, count + choose(7) - 3);
    }

    /** Returns the next number below {@code bound} of a sequence that depends only on the plan. */
    private int choose(int bound) {
        return Math.floorMod(Draws.mix(plan.key() + Draws.mix(++choices)), bound);
    }
}
