package dev.detsim.core.plan;

import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.Site;
import dev.detsim.core.trace.SiteCoverage.Visits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The positions to which one delay of a plan can move, the nearest first. Those in the methods that it names come first. The same operation
 * in another method follows, because the code may have been renamed or extracted.
 */
final class NearbyPositions {
    private static final int MOST_POSITIONS = 200;
    /** The distance of another method, in the unit of which the next visit has 1. */
    private static final int OTHER_METHOD = 4;

    private final Delay delay;
    /** The position that the line names, or at which its hint has caused the delay. */
    private final Optional<Position> own;
    private final List<String> methods;
    private final List<Visits> reached;
    private final List<Position> positions;

    private record Candidate(Position position, int distance, int visits) {
    }

    /** Ranks the positions of a recorded run of the plan. */
    NearbyPositions(Delay delay, Recording run) {
        this.delay = delay;
        own = delay.position().or(() -> run.strikes().stream().filter(strike -> strike.listed().equals(delay))
                .findFirst().flatMap(strike -> ((Delay) strike.byPlace()).position()));
        methods = delay.methods().isEmpty() ? own.map(at -> delay.movedTo(at).methods()).orElse(List.of())
                : delay.methods();
        reached = run.sites().visits();
        positions = reached.stream().flatMap(this::candidates)
                .sorted(Comparator.comparingInt(Candidate::distance).thenComparingInt(Candidate::visits))
                .map(Candidate::position).limit(MOST_POSITIONS).toList();
    }

    /** Offers the visits around the delay's own, the first, the last, and all of them if their delays add up to little. */
    private Stream<Candidate> candidates(Visits site) {
        int visit = Math.clamp(own.map(Position::visit).orElse(1), 1, site.count());
        boolean allowsEvery =
                site.count() > 1 && site.count() <= Variants.MOST_LONGER / Math.max(1, delay.nanos());
        List<Integer> numbers = IntStream
                .of(visit, allowsEvery ? Position.EVERY : visit, visit + 1, Math.max(1, visit - 1), 1,
                        site.count(), visit + 2, Math.max(1, visit - 2))
                .filter(n -> n <= site.count()).distinct().boxed().toList();
        return IntStream.range(0, numbers.size()).mapToObj(rank -> new Candidate(
                new Position(site.node(), site.site(), site.after(), numbers.get(rank)), distance(site) + rank,
                site.count()));
    }

    private int distance(Visits site) {
        Optional<Site> before = own.map(Position::site);
        boolean isSameOperation = before.filter(old -> old.operation().equals(site.site().operation())).isPresent();
        boolean isSameIndex = isSameOperation && before.orElseThrow().index() == site.site().index();
        int method = methods.contains(site.methodName()) ? 0
                : methods.stream().map(NearbyPositions::classOf).anyMatch(classOf(site.methodName())::equals)
                        ? OTHER_METHOD : 2 * OTHER_METHOD;
        return (isSameOperation ? method / 2 : method + 1) + (isSameIndex ? 0 : 1)
                + (own.filter(old -> !old.node().equals(site.node())).isPresent() ? OTHER_METHOD : 0);
    }

    private static String classOf(String method) {
        return method.substring(0, Math.max(0, method.lastIndexOf('.')));
    }

    Delay delay() {
        return delay;
    }

    int size() {
        return positions.size();
    }

    /** Returns the delay at the position with this rank, or unmoved if there are fewer positions. */
    Delay moved(int rank) {
        return rank < positions.size() ? delay.movedTo(positions.get(rank)) : delay;
    }

    /** Returns whether the run has reached all methods that the delay's own line names, or else its point inside the JDK. */
    boolean isAnchored() {
        if (delay.methods().isEmpty()) {
            return delay.position().filter(at -> reached.stream().map(Visits::site).anyMatch(at.site()::equals))
                    .isPresent();
        }
        return reached.stream().map(Visits::methodName).toList().containsAll(delay.methods());
    }
}
