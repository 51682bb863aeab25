package dev.detsim.runner.search.exhaustive;

import dev.detsim.runner.finding.Triggers;
import java.util.List;

/**
 * The faults of a case, in words.
 *
 * @param steps    each fault with its code location
 * @param place    a text that is equal for cases whose last faults are listed as one
 * @param triggers the type and the subject of each fault that the search by call site has placed, such as {@code a crash at the file log.*}
 */
public record CaseLabel(List<String> steps, String place, List<String> triggers) {
    /** The trigger that stands for the faults of a seed. */
    static final String RANDOM = "random faults";
    /** The label of a run that has only those. */
    static final CaseLabel SEED = new CaseLabel(List.of(RANDOM), RANDOM, List.of(RANDOM));

    /** Returns the label of a case whose place is its last step. */
    static CaseLabel of(List<String> steps) {
        return new CaseLabel(steps, steps.isEmpty() ? "" : steps.getLast(), List.of());
    }

    /** Returns the label of one seed, which is not counted together with others. */
    static CaseLabel ofSeed(long seed) {
        String text = RANDOM + " of seed " + seed;
        return new CaseLabel(List.of(text), text, SEED.triggers);
    }

    /** Returns the number of faults that the search by call site has placed. */
    int depth() {
        return (int) triggers.stream().filter(trigger -> !trigger.equals(RANDOM)).count();
    }

    /** Returns whether the search has placed at most one fault. With more, a server may have logged an error for a harmless one. */
    boolean isSimple() {
        return depth() <= 1;
    }

    /** Returns what a baseline entry may depend on. The faults of a seed count as they do in a sweep. */
    Triggers conditions() {
        return new Triggers(triggers.stream().filter(trigger -> !trigger.equals(RANDOM)).distinct().toList(),
                triggers.contains(RANDOM), false);
    }

    String text() {
        return steps.isEmpty() ? "no injected fault" : String.join(", then ", steps);
    }
}
