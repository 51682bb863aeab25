package dev.detsim.runner.output;

import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.runner.common.Plain;
import java.util.List;
import java.util.Locale;

/**
 * The decisive moments of a failure in the JSON report. The components are its members there.
 *
 * @param text the sections of the report that describe them
 */
public record MomentsReport(String text, List<Moment> moments) {
    /** Maximum number of frames of one stack. */
    static final int MOST_FRAMES = 16;

    /** The part that a moment plays in the failure. */
    public enum Role {
        STALL, RECOVERY, FIRST, THEN, AFTER, BEFORE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One thread at a decisive moment.
     *
     * @param at its frames outside the JDK, the innermost first
     */
    public record Moment(Role role, String node, String thread, String what, List<String> at) {
        static Moment of(Role role, ThreadStack stack, String what) {
            return new Moment(role, stack.node(), stack.thread(), Plain.line(Plain.text(what)),
                    stack.outline(MOST_FRAMES).stream().map(frame -> Location.original(frame).toString()).toList());
        }
    }
}
