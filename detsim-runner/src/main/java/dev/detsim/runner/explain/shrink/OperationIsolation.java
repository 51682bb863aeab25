package dev.detsim.runner.explain.shrink;

import dev.detsim.Delays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The passes that shrink a workload. Removing an early operation moves each later delay and preemption, so deleting parts from one run rarely
 * works. These passes keep a few operations, and look for the same failure again.
 */
final class OperationIsolation {
    /** A workload with at most this many operations needs no new random search. */
    private static final int FEW_OPERATIONS = 6;
    /** Number of operations on each side of a suspect that may overlap it. */
    private static final int OVERLAPPING = 3;
    /** Number of operations on each side in the largest set, which may have prepared the state for a suspect. */
    private static final int PREPARING = 12;
    /** Maximum number of schedules for each set of operations. */
    private static final int SCHEDULES = 400;
    /** The same if the trigger has faults, or needs no particular order of threads. */
    private static final int SCHEDULES_WITHOUT_RACE = 3;

    /** Maximum number of other failing schedules that are shrunk. */
    private static final int MOST_FAILURES = 5;

    private OperationIsolation() {
    }

    /** Tries the suspects with ever more of their neighbors, in the order of threads that the failing run has. */
    static Optional<Trigger> inSameOrder(Trigger failing, Attempts attempts) {
        var all = failing.operations();
        if (all.isEmpty() || (all.size() <= 2 && failing.explainsInterleaving())) {
            return Optional.empty();
        }
        var suspects = suspects(failing, attempts);
        var candidates = candidates(suspects, all);
        var watched = Stream
                .concat(suspects.stream(),
                        near(suspects, all, all.size() <= 2 * PREPARING ? all.size() : OVERLAPPING).stream())
                .distinct().toList();
        return Optional.of(failing).filter(own -> isRace(own) && own.plan().threads().often() != Delays.NONE)
                .flatMap(own -> new OrderTransfer(own, watched, attempts)
                        .toFirstOf(Stream.concat(candidates.stream(), Stream.of(all)).toList()))
                .or(() -> attempts.firstFailing(candidates.stream().map(failing::withOperations)));
    }

    /** Tries the same sets of operations under new random schedules. */
    static Optional<Trigger> inOtherOrders(Trigger failing, Attempts attempts) {
        if (failing.operations().size() <= FEW_OPERATIONS) {
            return Optional.empty();
        }
        var all = failing.operations();
        // A few operations may all be needed, and still have a simpler failing schedule.
        var candidates = all.size() <= PREPARING ? List.of(failing)
                : candidates(suspects(failing, attempts), all).stream().map(failing::withOperations).toList();
        return IntStream
                .rangeClosed(1, isRace(failing) && failing.faults().isEmpty() ? SCHEDULES : SCHEDULES_WITHOUT_RACE)
                .takeWhile(_ -> !attempts.isOver()).boxed()
                .flatMap(variant -> candidates.stream().map(few -> few.withLaterVariant(variant)))
                .flatMap(few -> !isRace(failing) ? Stream.of(few)
                        : Stream.of(few.withRandomDelays()).filter(attempts::fails).map(attempts::delaysOf)
                                .map(few::withDelays))
                .filter(attempts::fails).limit(MOST_FAILURES)
                .map(few -> inSameOrder(few, attempts).filter(less -> less.size() < few.size()).orElse(few))
                .filter(few -> few.size() < failing.size()).findFirst();
    }

    private static boolean isRace(Trigger failing) {
        return !failing.delays().isEmpty() || !failing.explainsInterleaving();
    }

    /** Returns the operations that the workload blames, or else the last one. */
    private static List<String> suspects(Trigger failing, Attempts attempts) {
        return attempts.result(failing.toPlan()).map(run -> run.recording().evidence().suspects())
                .filter(blamed -> !blamed.isEmpty())
                .orElse(List.of(failing.operations().getLast()));
    }

    private static List<List<String>> candidates(List<String> suspects, List<String> all) {
        return Stream.of(0, OVERLAPPING, PREPARING).map(distance -> near(suspects, all, distance)).distinct()
                .filter(some -> some.size() < all.size()).toList();
    }

    /** Operations are listed when their client starts to wait for them, so one that overlaps a suspect can also come after it. */
    private static List<String> near(List<String> suspects, List<String> all, int distance) {
        int[] places =
                suspects.stream().mapToInt(name -> all.contains(name) ? all.indexOf(name) : all.size()).toArray();
        return IntStream.range(0, all.size())
                .filter(index -> IntStream.of(places).anyMatch(place -> Math.abs(index - place) <= distance))
                .mapToObj(all::get).toList();
    }
}
