package dev.detsim.core.plan;

import dev.detsim.core.trace.Stop;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The step at which a run leaves the schedule of its plan. From then on, no thread is preempted, delayed or woken spuriously, and each runs
 * until it blocks. Faults are still injected. A cut counts steps, so it only fits the code that it was made for.
 *
 * @param step    the last step whose thread is chosen as the plan says
 * @param variant if positive, selects a random schedule for the rest of the run, in place of the non-preemptive one
 * @param stop    a thread that is stopped once after the cut
 * @param release the number of accesses and scheduling points of other threads after which that thread resumes early
 */
public record Cut(long step, int variant, Optional<Stop> stop, Optional<Long> release) {
    private static final String THREAD = "\\S+/\\d{1,9}";
    private static final String COUNT = "\\d{1,18}";
    private static final Pattern LINE = Pattern.compile("cut at step (?<step>" + COUNT
            + ")(?: variant (?<variant>\\d{1,9}))?(?: stop (?<thread>" + THREAD + ") at (?<point>" + COUNT
            + ") for (?:(?<nanos>[1-9]\\d{0,17})ns|(?<next>" + THREAD + "))(?: until (?<release>" + COUNT + "))?)?");

    /** Returns a cut after which threads run until they block. */
    public static Cut at(long step) {
        return new Cut(step, 0, Optional.empty(), Optional.empty());
    }

    /** Returns a copy that continues with a random schedule. */
    public Cut withVariant(int number) {
        return new Cut(step, number, stop, release);
    }

    /** Returns a copy that stops a thread. */
    public Cut stopping(Stop thread) {
        return new Cut(step, variant, Optional.of(thread), release);
    }

    /** Returns a copy that resumes its stopped thread after so many points of other threads. */
    public Cut releasingAfter(long points) {
        return new Cut(step, variant, stop, Optional.of(points));
    }

    static Cut parse(String line) {
        Matcher m = PlanReader.match(line, LINE,
                "cut at step 78, or cut at step 78 stop test.1/2 at 7 for test.1/3 until 12");
        return new Cut(Long.parseLong(m.group("step")), group(m, "variant").map(Integer::parseInt).orElse(0),
                group(m, "thread").map(thread -> new Stop(thread, Long.parseLong(m.group("point")),
                        group(m, "nanos").map(Long::parseLong).orElse(0L), group(m, "next"))),
                group(m, "release").map(Long::parseLong));
    }

    private static Optional<String> group(Matcher m, String name) {
        return Optional.ofNullable(m.group(name));
    }

    /** Returns its line in a plan. */
    public String line() {
        return "cut at step " + step + (variant == 0 ? "" : " variant " + variant)
                + stop.map(own -> " stop " + own.thread() + " at " + own.point() + " for "
                        + own.next().orElseGet(() -> own.nanos() + "ns")).orElse("")
                + release.map(points -> " until " + points).orElse("");
    }
}
