package dev.detsim.core.plan;

import dev.detsim.RunResult;

/**
 * What a saved plan shows about the program as it is now.
 *
 * @param detail the text that follows the name of the kind in the printed result
 * @param plan   the plan that shows the result: the saved one, or a variant of it
 * @param run    the run of that plan
 */
public record PlanResult(Kind kind, String detail, RunPlan plan, RunResult run) {
    /** The results. */
    public enum Kind {
        /** The plan or one of its variants fails. */
        FAILS("fails"),
        /** Neither the plan nor any variant fails. */
        PASSES("passes"),
        /** No run fails, but the plan's run no longer gets to one of its faults or operations. It can fail again if the bug returns. */
        PASSES_BY_ANOTHER_PATH("passes"),
        /** The runs do not show whether the failure is still possible. */
        INCONCLUSIVE("is inconclusive");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    /** Returns the line that reports the result for a plan file. */
    public String line(Object file) {
        return "detsim: %sthe plan %s %s%s".formatted(kind == Kind.INCONCLUSIVE ? "warning: " : "", file,
                kind.words, detail);
    }
}
