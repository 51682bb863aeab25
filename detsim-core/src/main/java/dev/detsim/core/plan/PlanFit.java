package dev.detsim.core.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares what a plan lists with what the run of it has done. */
public final class PlanFit {
    private PlanFit() {
    }

    /** The first line of {@code given} that has not come true in the run that {@code ran} was written of; empty if all have. */
    public static Optional<String> firstMisfit(RunPlan given, RunPlan ran) {
        List<Turn> turns = ran.threads().turns().orElse(List.of());
        Set<String> nodes = turns.stream().map(turn -> turn.thread().replaceFirst("\\.\\d+/\\d+$", ""))
                .collect(Collectors.toSet());
        return Stream.of(
                given.threads().speeds().stream().filter(speed -> !nodes.contains(speed.node())).map(PlanText::line),
                missing(given.operations(), ran.operations()).map(PlanText.OPERATION::concat),
                missing(given.faults(), ran.faults()).map(PlanText::line),
                missingDelays(given.threads().holdUps().orElse(List.of()), ran.threads().holdUps().orElse(List.of()))
                        .map(Delay::line),
                otherwise(given.threads().turns().orElse(List.of()), turns).map(PlanText::line))
                .flatMap(lines -> lines).findFirst();
    }

    /** A delay for every visit has happened if one visit was delayed. The run names the position of a hint, so only its effect is compared. */
    private static Stream<Delay> missingDelays(List<Delay> listed, List<Delay> done) {
        Hint anywhere = new Hint.RunPoint(0);
        Set<Delay> all = new HashSet<>(done);
        for (Delay delay : done) {
            all.add(delay.movedTo(anywhere));
            delay.position().ifPresent(at -> all.add(delay.movedTo(at.atVisit(Position.EVERY))));
        }
        return listed.stream()
                .filter(delay -> !all.contains(delay.at() instanceof Hint ? delay.movedTo(anywhere) : delay));
    }

    private static <T> Stream<T> missing(Optional<List<T>> listed, Optional<List<T>> done) {
        Set<T> all = new HashSet<>(done.orElse(List.of()));
        return listed.stream().flatMap(List::stream).filter(item -> !all.contains(item));
    }

    private static Stream<Turn> otherwise(List<Turn> listed, List<Turn> done) {
        return IntStream.range(0, listed.size()).filter(i -> i >= done.size() || !listed.get(i).equals(done.get(i)))
                .mapToObj(listed::get);
    }
}
