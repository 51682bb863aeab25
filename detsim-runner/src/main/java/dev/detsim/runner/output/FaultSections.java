package dev.detsim.runner.output;

import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.DeviceCall;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.explain.Recovery;
import dev.detsim.runner.explain.Stall;
import dev.detsim.runner.explain.shrink.FaultWindow;
import dev.detsim.runner.finding.OwnFrames;
import dev.detsim.runner.output.MomentsReport.Moment;
import dev.detsim.runner.output.MomentsReport.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sections of a failure report on the window of a fault, on recovery after a crash, and on a stall. */
final class FaultSections {
    private FaultSections() {
    }

    static String window(FaultWindow window, int frames) {
        var limits = Stream.concat(window.after().map(call -> "after  " + call(call, frames)).stream(),
                window.before().map(call -> "before " + call(call, frames)).stream());
        return limits.collect(Collectors.joining("\n  ", "Decisive moments: the run fails if " + name(window.fault())
                + (window.after().isEmpty() ? " (no earlier limit was found)"
                        : window.before().isEmpty() ? " (no later limit was found)" : "")
                + "\n  ", ""));
    }

    private static String name(FaultEvent fault) {
        String nodes = Plain.name(String.join(" and ", fault.targets()));
        return switch (fault.kind()) {
            case KILL -> nodes + (fault.targets().size() == 1 ? " is killed" : " are killed");
            case POWER_OFF -> "the power of " + nodes + " fails";
            default -> "the fault [" + PlanText.name(fault.kind()) + "] on " + nodes + " begins";
        };
    }

    private static String call(DeviceCall call, int frames) {
        var stack = call.stack();
        return call.operation() == Operation.END ? what(call) : Plain.name(stack.place()) + ": " + what(call) + " at "
                + Durations.text(call.nanos()) + in(stack, frames);
    }

    private static String what(DeviceCall call) {
        return switch (call.operation()) {
            case SEND, REPLY -> "send";
            case END -> "the end of the faults";
            default -> call.what().isEmpty() ? call.stack().action().orElse("a network call") : Plain.line(call.what());
        };
    }

    /** Returns the limits of a window for the JSON report. */
    static Stream<Moment> moments(FaultWindow window) {
        return Stream.concat(window.after().map(call -> Moment.of(Role.AFTER, call.stack(), what(call))).stream(),
                window.before().map(call -> Moment.of(Role.BEFORE, call.stack(), what(call))).stream());
    }

    static Moment moment(Recovery.Finding finding) {
        return Moment.of(Role.RECOVERY, finding.read().stack(), state(finding));
    }

    static Moment moment(Stall stall) {
        return Moment.of(Role.STALL, stall.event().stack(), stall.event().text());
    }

    private static String state(Recovery.Finding finding) {
        return Timeline.relative(finding.read().path() + " " + finding.loss().orElse(finding.read().state())
                + finding.passing().map("; in the passing run, it "::concat).orElse(""));
    }

    static Optional<String> recovery(List<Recovery.Finding> findings, int frames, OwnFrames own) {
        return findings.stream()
                .map(finding -> "Recovery: " + state(finding) + "\n  " + Plain.name(finding.event().place())
                        + (finding.read().isContent() ? " reads it" : " looks for it")
                        + in(finding.read().stack(), frames)
                        + own.missingFrom(finding.read().stack().outline(frames),
                                finding.read().stack().frames().stream())
                                .map(frame -> " < … < " + Location.brief(frame)).orElse(""))
                .reduce((first, second) -> first + "\n" + second);
    }

    static String stall(Stall stall, int frames) {
        var wait = stall.event();
        return "Stall: " + Plain.name(wait.stack().place())
                + (wait.operation().isEmpty() ? "" : " does not finish [" + wait.operation() + "], and")
                + " " + wait.text() + " since " + Durations.text(wait.since()) + "," + in(wait.stack(), frames)
                + stall.progress().map(last -> "\n  last progress, at " + Durations.text(last.nanos()) + ": "
                        + Timeline.relative(Plain.line(last.detail().lines().findFirst().orElse("")))).orElse("");
    }

    private static String in(ThreadStack stack, int frames) {
        return stack.frames().isEmpty() ? " in the JDK" : " in " + DecisiveMoments.callers(stack.outline(frames));
    }
}
