package dev.detsim.tests.generated.model;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Lists the outcomes of a program by a shortest-path search through all of its states. */
public final class Interpreter {
    private record Visit(State state, int preemptions) {
    }

    private Interpreter() {
    }

    /**
     * Returns each outcome that needs only these freedoms, with the fewest preemptions that reach it. An early timeout or a spurious
     * wakeup counts as a preemption. A run ends when all threads have ended or are blocked without a timeout.
     */
    public static SortedMap<String, Integer> outcomes(Program program, Set<Freedom> freedoms) {
        var outcomes = new TreeMap<String, Integer>();
        var seen = new HashSet<State>();
        var open = new ArrayDeque<>(List.of(new Visit(new State(program.steps()), 0)));
        while (!open.isEmpty()) {
            var visit = open.remove();
            if (!seen.add(visit.state())) {
                continue;
            }
            var threads = IntStream.rangeClosed(1, program.threads()).mapToObj(visit.state()::of).toList();
            long live = threads.stream()
                    .filter(thread -> thread.enabled().stream()
                            .anyMatch(rule -> rule.needs() != Freedom.SPURIOUS_WAKEUP))
                    .count();
            if (live == 0) {
                outcomes.putIfAbsent(visit.state().outcome(), visit.preemptions());
            }
            for (var thread : threads) {
                boolean preempts = thread.thread != visit.state().thread && visit.state().isRunnable();
                for (var rule : thread.enabled()) {
                    var needs = rule.needs() == Freedom.TIMEOUT && live == 1 ? Freedom.NONE : rule.needs();
                    if (!allows(freedoms, needs)
                            || (preempts && !allows(freedoms, visit.state().nextStep().preemptionNeeds()))) {
                        continue;
                    }
                    if (preempts || needs == Freedom.TIMEOUT || needs == Freedom.SPURIOUS_WAKEUP) {
                        open.addLast(new Visit(thread.after(rule), visit.preemptions() + 1));
                    } else {
                        open.addFirst(new Visit(thread.after(rule), visit.preemptions()));
                    }
                }
            }
        }
        return outcomes;
    }

    private static boolean allows(Set<Freedom> freedoms, Freedom needs) {
        return needs == Freedom.NONE || freedoms.contains(needs);
    }
}
