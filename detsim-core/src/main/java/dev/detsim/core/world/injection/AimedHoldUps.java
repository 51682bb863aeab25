package dev.detsim.core.world.injection;

import dev.detsim.core.plan.HoldUp;
import dev.detsim.core.plan.Place;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Strike;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.world.injection.Moments.Moment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The hold-ups of a plan that name a thread or a place in the code, and in a recorded run the places of all that are listed. */
public final class AimedHoldUps {
    /** Naming a delay by its place walks the stack at every point before it. Longer runs and lists keep their other names. */
    private static final int MOST_WALKS = 20_000;
    private static final int MOST_PLACED = 100;

    private final Map<String, Deque<HoldUp>> ofThreads = new TreeMap<>();
    private final List<HoldUp> placed;
    private final Moments moments;
    private final List<Strike> strikes = new ArrayList<>();
    /** How many of a recorded run are still to be placed. */
    private int unplaced;
    private int walks;
    private @Nullable Moment last;

    AimedHoldUps(RunOptions options, StackFinder stacks) {
        List<HoldUp> listed = options.plan().threads().holdUps().orElse(List.of());
        placed = new ArrayList<>(listed.stream().filter(holdUp -> holdUp.place().isPresent()).toList());
        listed.stream().filter(holdUp -> !holdUp.isOfAnybody() && holdUp.place().isEmpty() && holdUp.visit().isEmpty())
                .forEach(holdUp -> ofThreads.computeIfAbsent(holdUp.who(), _ -> new ArrayDeque<>()).add(holdUp));
        unplaced = options.recording().isPresent() && listed.size() <= MOST_PLACED ? listed.size() : 0;
        moments = new Moments(stacks, placed.stream().map(Moments.Aim::of), unplaced > 0);
    }

    /** A thread has come to a scheduling point: which hold-ups strike it there? */
    List<HoldUp> at(SimThread t) {
        if (isOver()) {
            return List.of();
        }
        if (++walks > MOST_WALKS) {
            unplaced = 0;
        }
        last = unplaced == 0 && moments.isOver() ? null
                : moments.next(t, called -> called.isEmpty() ? "access" : called);
        List<HoldUp> due = new ArrayList<>();
        Deque<HoldUp> own = ofThreads.getOrDefault(t.state.id(), new ArrayDeque<>());
        while (!own.isEmpty() && own.peek().point() <= t.state.position()) {
            due.add(own.remove());
        }
        if (own.isEmpty()) {
            ofThreads.remove(t.state.id());
        }
        if (last != null && !placed.isEmpty()) {
            Place here = moments.numbered(last.place(), List.of(node(t)));
            due.addAll(placed.stream().filter(h -> h.who().equals(node(t)) && h.place().equals(Optional.of(here)))
                    .toList());
            placed.removeAll(due);
        }
        return due;
    }

    /** Returns whether no delay is left to inject or to name. */
    boolean isOver() {
        return ofThreads.isEmpty() && moments.isOver() && unplaced == 0;
    }

    private static String node(SimThread t) {
        return t.process.host().name();
    }

    /** One that is listed strikes the thread that has just come to a point. */
    void struck(SimThread t, HoldUp holdUp) {
        if (holdUp.place().isPresent()) {
            moments.struck(Moments.Aim.of(holdUp));
        }
        if (unplaced > 0 && last != null) {
            unplaced--;
            HoldUp byPlace = holdUp.before(node(t), moments.numbered(last.place(), List.of(node(t))));
            strikes.add(new Strike(holdUp, byPlace, last.words()));
        }
    }

    /** Where those have struck that are listed, if the run is recorded. */
    List<Strike> strikes() {
        return strikes;
    }

    /** If one was to strike at a place to which the run has not come: which one. */
    Optional<String> missed() {
        return moments.missed();
    }
}
