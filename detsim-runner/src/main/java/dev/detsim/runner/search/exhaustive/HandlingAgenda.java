package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.SystemCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The cases that have not run. The places take turns, and each place starts with the cases that differ most from those that it has had. */
final class HandlingAgenda {
    private static final Comparator<Case> ORDER =
            Comparator.comparingInt(Case::depth).thenComparingLong(each -> each.stack.cost());

    /** In each round, the calls on files and sockets come first, because their errors show the most bugs. */
    private static final Comparator<Place> TURNS = Comparator.comparingInt((Place place) -> place.taken)
            .thenComparing(place -> place.cases.getFirst().stack.site.call().errors().isEmpty());

    private final Map<String, Place> places = new LinkedHashMap<>();

    /**
     * An error at a call stack.
     *
     * @param test   the rank of its test
     * @param call   the index of its call in the stack's sample
     * @param error  the index of its fault
     */
    record Case(CallStack stack, int test, int call, int error, boolean isOnce) {
        /** Returns how many simpler cases of its stack come before it. The first lasting error follows its single one at once. */
        int depth() {
            return isOnce || error > 0 ? test + call + error : -1;
        }
    }

    private static final class Place {
        final List<Case> cases = new ArrayList<>();
        int taken;
    }

    /** Adds the first case of a stack. */
    void add(CallStack stack) {
        add(stack, 0, 0, 0, true);
    }

    private void add(CallStack stack, int test, int call, int error, boolean isOnce) {
        places.computeIfAbsent(stack.place(), _ -> new Place()).cases
                .add(new Case(stack, test, call, error, isOnce));
    }

    /** Adds the cases that follow from one that has run, given the number of sampled calls in its test. */
    void addAfter(Case ran, int calls, HandlingSurvey.Injection injection) {
        if (!ran.isOnce || ran.call > 0) {
            return;
        }
        if (ran.test == 0 && injection.isRepeated() && ran.error < ran.stack.site.call().errors().size()) {
            add(ran.stack, 0, 0, ran.error, false);
        }
        if (ran.error > 0) {
            return;
        }
        IntStream.range(1, calls).forEach(sample -> add(ran.stack, ran.test, sample, 0, true));
        if (ran.test == 0) {
            IntStream.range(1, ran.stack.site.call().faults().size())
                    .forEach(error -> add(ran.stack, 0, 0, error, true));
        }
        // Only a test that connects shows that a listener serves more than one connection.
        SystemCall call = ran.stack.site.call();
        boolean needsOtherTest = call.isOfDisk() ? injection.isAbsorbed() || ran.test > 0
                : call == SystemCall.ACCEPT && injection.isAbsorbed() && injection.bugs().isEmpty();
        if (needsOtherTest && ran.stack.mayHave(ran.test + 1)) {
            add(ran.stack, ran.test + 1, 0, 0, true);
        }
    }

    /** Removes and returns the next case. */
    Optional<Case> next() {
        return places.values().stream().filter(place -> !place.cases.isEmpty())
                .min(TURNS).map(place -> {
                    place.taken++;
                    Case first = Collections.min(place.cases, ORDER);
                    place.cases.remove(first);
                    return first;
                });
    }

    int size() {
        return places.values().stream().mapToInt(place -> place.cases.size()).sum();
    }
}
