package dev.detsim.core.world.injection;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Hint;
import dev.detsim.core.plan.Place;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.world.injection.Moments.Aim;
import dev.detsim.core.world.injection.Moments.Moment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Finds the delays whose {@linkplain Hint hints} count scheduling points. It must see every point until it {@link #isOver}. */
final class HintedDelays {
    /** Stands for all threads among the names of threads. */
    private static final String RUN = "";

    /** The delays that are still to come, by their thread and the number of their point. */
    private final Map<String, NavigableMap<Long, List<Delay>>> counted = new TreeMap<>();
    private final Map<Delay, Aim> placed = new LinkedHashMap<>();
    private final Moments moments;
    private long points;

    HintedDelays(List<Delay> listed, StackFinder stacks) {
        for (Delay delay : listed) {
            if (delay.at() instanceof Hint.RunPoint(long point)) {
                add(RUN, point, delay);
            } else if (delay.at() instanceof Hint.ThreadPoint(String thread, long point)) {
                add(thread, point, delay);
            } else if (delay.at() instanceof Hint.AtPlace(String node, Place place)) {
                placed.put(delay, new Aim(delay.line(), place, List.of(node)));
            }
        }
        moments = new Moments(stacks, placed.values().stream(), false);
    }

    private void add(String thread, long point, Delay delay) {
        counted.computeIfAbsent(thread, _ -> new TreeMap<>()).computeIfAbsent(point, _ -> new ArrayList<>()).add(delay);
    }

    /** Counts the scheduling point that a thread has reached, and returns its delays. */
    List<Delay> at(SimThread t) {
        if (isOver() || t.isAtSecondaryPoint) {
            return List.of();
        }
        List<Delay> due = new ArrayList<>();
        take(RUN, points++, due);
        take(t.state.id(), t.state.position(), due);
        Moment here = placed.isEmpty() ? null
                : moments.next(t, t.process.host().name(), called -> called.isEmpty() ? "access" : called);
        if (here != null) {
            takePlaced(List.of(t.process.host().name()), here, due);
        }
        return List.copyOf(due);
    }

    /** Returns the test of whether a hint names the access that a thread is about to count; null if no hint names the thread. */
    @Nullable
    BooleanSupplier isNextAccess(SimThread t) {
        NavigableMap<Long, List<Delay>> coming = counted.isEmpty() ? null : counted.get(t.state.id());
        return coming == null ? null : () -> !coming.isEmpty() && coming.firstKey() <= t.state.position() + 1;
    }

    private void take(String thread, long point, List<Delay> due) {
        NavigableMap<Long, List<Delay>> coming = counted.get(thread);
        while (coming != null && !coming.isEmpty() && coming.firstKey() <= point) {
            due.addAll(coming.pollFirstEntry().getValue());
        }
        if (coming != null && coming.isEmpty()) {
            counted.remove(thread);
        }
    }

    private void takePlaced(List<String> node, Moment here, List<Delay> due) {
        Place place = moments.numbered(here.place(), node);
        placed.forEach((delay, aim) -> {
            if (aim.nodes().equals(node) && aim.place().equals(place)) {
                moments.struck(aim);
                due.add(delay);
            }
        });
        due.forEach(placed::remove);
    }

    /** Returns whether all of these delays have happened. */
    boolean isOver() {
        return counted.isEmpty() && placed.isEmpty();
    }

    /** Describes a delay at a place that the run has not reached; empty if there is none. */
    Optional<String> missed() {
        return moments.missed();
    }
}
