package dev.detsim.core.world.injection;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Hint;
import dev.detsim.core.plan.Position;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.schedule.NodeVisits;
import dev.detsim.core.schedule.NodeVisits.Visit;
import dev.detsim.core.schedule.PositionTracker;
import dev.detsim.core.trace.Site;
import dev.detsim.core.trace.SiteCoverage.Visits;
import dev.detsim.core.trace.Strike;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The positions of a run: it finds those that the plan lists, and names those at which threads were delayed. While the run lasts, sites are
 * only ids. Their names are looked up after it has ended.
 *
 * <p>
 * A position with an {@code after} clause and one without can select the same visit. The clause makes the number independent of other callers,
 * but a line that is added before the instruction invalidates it. It is therefore left out where it does not help.
 */
final class Positions {
    /** With this many earlier visits from other instructions, the number among all visits is likely to change with any edit. */
    private static final int BUSY_SITE = 16;

    private final Map<String, NodeVisits> nodes = new TreeMap<>();
    private final SiteNames names = new SiteNames();
    private final List<Injected> injected = new ArrayList<>();
    private final boolean reportsVisits;
    private final boolean reportsStrikes;
    private final boolean namesDelays;

    private record Injected(Delay delay, Visit visit) {
    }

    Positions(RunOptions options) {
        List<Delay> listed = options.plan().threads().holdUps().orElse(List.of());
        reportsVisits = options.recording().filter(plan -> plan.positions()).isPresent();
        reportsStrikes = !listed.isEmpty() && options.recording().isPresent();
        namesDelays = options.planFile().isPresent() || reportsVisits || reportsStrikes
                || options.recording().filter(plan -> plan.switches()).isPresent();
        for (Delay delay : listed) {
            if (delay.at() instanceof Position position) {
                node(position.node()).list(delay, position);
            } else if (delay.at() instanceof Hint.SiteNumber hint) {
                node(hint.node()).list(delay, hint);
            }
        }
    }

    private NodeVisits node(String name) {
        return nodes.computeIfAbsent(name, _ -> new NodeVisits(name, namesDelays));
    }

    /** Returns the tracker for a new thread of a node, or null if the run does not need its position. */
    @Nullable
    PositionTracker tracker(String node) {
        return namesDelays || nodes.containsKey(node) ? new PositionTracker(node(node), names::formerId)
                : null;
    }

    /** Returns whether {@link #add} must be called for each delay. */
    boolean namesDelays() {
        return namesDelays;
    }

    /** Records a delay. After the run, the result gives the delay with the position of this visit. */
    Supplier<Delay> add(Delay delay, Visit visit) {
        injected.add(new Injected(delay, visit));
        want(visit);
        return () -> delay.movedTo(position(visit, allowsContext(delay)));
    }

    /** Returns the position of a visit at which no listed delay happens. Ask for it after the run. */
    Supplier<Position> name(Visit visit) {
        want(visit);
        return () -> position(visit, needsContext(visit, false));
    }

    private void want(Visit visit) {
        names.want(visit.site());
        names.want(visit.previous());
    }

    /** Returns the delays for the plan of the run. Those that were listed by their position keep its form. */
    List<Delay> delays() {
        return injected.stream().map(each -> each.delay.movedTo(position(each.visit,
                each.delay.position().isPresent() ? allowsContext(each.delay) : needsContext(each.visit, false))))
                .toList();
    }

    /** Returns the listed delays that happened, in order, each with the position that is most likely to survive an edit. */
    Stream<Strike> strikes() {
        Set<Delay> repeating = new LinkedHashSet<>();
        return !reportsStrikes ? Stream.empty()
                : injected.stream().filter(each -> !isEveryVisit(each.delay) || repeating.add(each.delay))
                        .map(this::strike);
    }

    private Strike strike(Injected each) {
        boolean isEvery = isEveryVisit(each.delay);
        Position at = position(each.visit, allowsContext(each.delay) && needsContext(each.visit, !isEvery));
        return new Strike(each.delay, each.delay.movedTo(isEvery ? at.atVisit(Position.EVERY) : at),
                at.site().toString());
    }

    private static boolean isEveryVisit(Delay delay) {
        return delay.at() instanceof Hint.SiteNumber hint ? hint.visit() == Position.EVERY
                : delay.position().filter(at -> at.visit() == Position.EVERY).isPresent();
    }

    private static boolean allowsContext(Delay delay) {
        return delay.position().map(at -> at.after().isPresent()).orElse(true);
    }

    /**
     * Returns whether a visit is better named with its previous instruction. Shrinking tries the delays of a plan at every visit, so they keep
     * any context that tells visits apart. {@code isFinal} is set for a delay that will stay at this one visit.
     */
    private boolean needsContext(Visit visit, boolean isFinal) {
        Visit last = node(visit.node()).latest(visit.site(), visit.previous());
        return names.get(visit.site()).method().isEmpty()
                || (isFinal ? visit.total() - visit.inContext() >= BUSY_SITE : last.total() > last.inContext());
    }

    private Position position(Visit visit, boolean hasContext) {
        return new Position(visit.node(), names.get(visit.site()),
                hasContext ? Optional.of(names.get(visit.previous())) : Optional.empty(),
                hasContext ? visit.inContext() : visit.total());
    }

    /** Returns all sites that the run has reached, if its options ask for them. */
    List<Visits> visits() {
        List<Visit> all = reportsVisits ? nodes.values().stream().flatMap(NodeVisits::all).toList() : List.of();
        all.forEach(this::want);
        return all.stream().map(visit -> position(visit, names.get(visit.site()).method().isEmpty())).distinct()
                .map(last -> new Visits(last.node(), last.site(), last.after(), last.visit()))
                .sorted(Comparator.comparing(Visits::node).thenComparing(visits -> visits.after().orElse(visits.site()),
                        Comparator.comparing(Site::method).thenComparing(Site::operation).thenComparingInt(Site::index))
                        .thenComparing(visits -> visits.site().operation()))
                .toList();
    }
}
