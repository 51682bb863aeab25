package dev.detsim.runner.output;

import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.explain.Requests;
import dev.detsim.runner.explain.shrink.Cause;
import dev.detsim.runner.explain.shrink.RacingPair;
import dev.detsim.runner.explain.shrink.Rise;
import dev.detsim.runner.output.MomentsReport.Moment;
import dev.detsim.runner.output.MomentsReport.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The section of a failure report that shows the two racing accesses. */
final class DecisiveMoments {

    private DecisiveMoments() {
    }

    /**
     * Returns the section of a cause that has a pair.
     *
     * @param accesses   the pair's two accesses; empty if they were not recorded

     */
    static String of(Cause cause, List<TraceEvent> accesses, Requests requests, int frames) {
        var pair = cause.pair().orElseThrow();
        var access = accesses.stream().map(event -> (Payload.Access) event.payload()).toList();
        var actions = actions(pair, accesses, requests);
        var lines = new ArrayList<String>();
        lines.add("Decisive moments: "
                + access.stream().findFirst().map(first -> "a race on " + first.name()).orElse("two threads race")
                + " (the last decision that the failure needs; the other order "
                + (cause.isDecidedByPair() ? "passes" : "avoids this failure") + agreement(pair, cause.otherPairs())
                + ")");
        lines.addAll(moment("first", pair.first(), actions.getFirst(), access.stream().findFirst(), frames));
        lines.addAll(moment("then ", pair.second(), actions.getLast(), access.stream().skip(1).findFirst(), frames));
        cause.rise().map(DecisiveMoments::rise).ifPresent(lines::add);
        others(pair, cause.otherPairs()).ifPresent(lines::add);
        return String.join("\n  ", lines);
    }

    /** Returns the same two accesses for the JSON report. */
    static Stream<Moment> moments(RacingPair pair, List<TraceEvent> accesses, Requests requests) {
        var actions = actions(pair, accesses, requests);
        return Stream.of(Moment.of(Role.FIRST, pair.first(), actions.getFirst()),
                Moment.of(Role.THEN, pair.second(), actions.getLast()));
    }

    private static List<String> actions(RacingPair pair, List<TraceEvent> accesses, Requests requests) {
        var recorded = accesses.stream().map(event -> Timeline.brief((Payload.Access) event.payload())).toList();
        var first = pair.first();
        var second = pair.second();
        return List.of(recorded.isEmpty() ? action(first, requests.carriedBy(first, first.step())) : recorded.get(0),
                recorded.size() < 2 ? action(second, requests.carriedBy(second, second.step() + 1)) : recorded.get(1));
    }

    private static String action(ThreadStack stack, Optional<String> message) {
        return message.map(own -> "send " + Plain.line(own)).or(stack::action).map("is about to "::concat)
                .orElse(stack.frames().isEmpty() ? "starts" : "continues");
    }

    private static List<String> moment(String order, ThreadStack stack, String action, Optional<Payload.Access> access,
            int most) {
        var head = order + " " + Plain.name(stack.place()) + " " + action;
        var frames = stack.telling().stream()
                .filter(frame -> access.map(Payload.Access::frame).filter(own -> isSameLine(own, frame)).isEmpty())
                .limit(most).toList();
        return frames.isEmpty() ? List.of(head) : List.of(head, "        in " + callers(frames));
    }

    /** Returns a stack in one line. */
    static String callers(List<StackTraceElement> frames) {
        return IntStream.range(0, frames.size())
                .mapToObj(i -> i > 0 && frames.get(i).getClassName().equals(frames.get(i - 1).getClassName())
                        ? Location.brief(frames.get(i)).replaceFirst(".*?\\.(.*)\\(.*", "$1:")
                                + frames.get(i).getLineNumber()
                        : Location.brief(frames.get(i)))
                .collect(Collectors.joining(" < "));

    }

    private static boolean isSameLine(StackTraceElement one, StackTraceElement other) {
        return one.getClassName().equals(other.getClassName()) && one.getLineNumber() == other.getLineNumber();
    }

    private static String rise(Rise rise) {
        return "The bug may lie earlier: once %s is held back at %s in step %s, %s of %s random schedules fail, instead of %s."
                .formatted(Plain.name(rise.stopped().place()), Location.brief(rise.stopped().frames().getFirst()),
                        Figures.count(rise.stopped().step()), Figures.count(rise.after()),
                        Figures.count(rise.samples()),
                        Figures.count(rise.before()));
    }

    private static String agreement(RacingPair pair, List<RacingPair> others) {
        long same = others.stream().filter(other -> other.methods().equals(pair.methods())).count();
        return same == 0 ? ""
                : "; " + Figures.count(same, "other failing schedule") + (same == 1 ? " agrees" : " agree");
    }

    private static Optional<String> others(RacingPair pair, List<RacingPair> others) {
        var different = others.stream().map(RacingPair::methods).filter(methods -> !methods.equals(pair.methods()))
                .distinct().map(methods -> String.join(" and ", methods)).collect(Collectors.joining("; "));
        return different.isEmpty() ? Optional.empty()
                : Optional.of("Other failing schedules race in " + different + ".");
    }
}
