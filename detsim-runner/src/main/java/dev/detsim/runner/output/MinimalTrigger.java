package dev.detsim.runner.output;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.Stage;
import dev.detsim.runner.explain.StageGap;
import dev.detsim.runner.explain.shrink.NeededFault;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.search.TimeoutLines;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The section of a failure report that lists what remained after shrinking, or says why the failure was not shrunk. */
final class MinimalTrigger {
    private static final String LABEL = "Minimal trigger: ";
    private static final String OWN_FAULTS = "; the run still has the faults that the test injects itself";
    /** If unfinished shrinking has left more delays than this, most of them are probably irrelevant. */
    private static final int MOST_UNPROVEN_DELAYS = 5;

    private MinimalTrigger() {
    }

    /** Returns the section with at most {@code most} items. */
    static String of(Explanation explanation, int most) {
        return of(explanation, most, _ -> "");
    }

    /** Does the same, and ends the line of each delay with its note. */
    static String of(Explanation explanation, int most, Function<TraceEvent, String> note) {
        return LABEL + explanation.reduction().map(minimal -> minimal.isUnchanged() ? unchanged(minimal, explanation)
                : summary(minimal) + unfinished(minimal, explanation) + items(minimal, explanation.first(), most, note))
                .orElseGet(() -> whyNot(explanation));
    }

    private static String whyNot(Explanation explanation) {
        return explanation.gapsOf(Stage.SHRINKING).findFirst().map(gap -> switch (gap.reason()) {
            case SINGLE_SEED ->
                "not computed for a single seed; to shrink it, run with -Ddetsim.base=%d -Ddetsim.seeds=2"
                        .formatted(explanation.first().seed());
            case OUT_OF_TIME -> "not computed, because the CPU time for shrinking ran out; raise detsim.explain";
            case OUT_OF_BUDGET -> "not computed, because the time for this report ran out; raise detsim.budget";
            case SKIPPED -> "not computed, because " + gap.text();
            case NO_RESULT, ERROR -> "not computed, because shrinking did not finish";
        }).orElseGet(() -> hasOwnFaults(explanation.toldRun()) ? "no random fault or delay" + OWN_FAULTS
                : "no injected fault or delay; the seed's interleaving or random values cause the failure");
    }

    private static String unchanged(Reduction minimal, Explanation explanation) {
        return "not found; shrinking %s, and has removed nothing from %s%s".formatted(end(explanation),
                original(minimal), remedy(explanation));
    }

    private static String original(Reduction minimal) {
        return Stream
                .of(minimal.all() == 0 ? ""
                        : Figures.count(minimal.all())
                                + (minimal.all() == 1 ? " fault or delay" : " faults and delays"),
                        count(minimal.allOperations(), "operation"))
                .filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
    }

    private static String summary(Reduction minimal) {
        var injected = counts(minimal.faults().size(), minimal.needed() - minimal.faults().size(), preemptions(minimal),
                minimal.operations().size());

        boolean isShrunk = minimal.needed() < minimal.all() || minimal.operations().size() < minimal.allOperations();
        var environment = minimal.cause().environment().isEmpty() ? "" : "the locale or date";
        var needed = Stream.of(injected, environment).filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
        return needed.isEmpty() ? withoutTrigger(minimal)
                : needed + (isShrunk && minimal.all() + minimal.allOperations() > 1
                        ? " (shrunk from " + original(minimal) + ")"
                        : "");
    }

    private static String unfinished(Reduction minimal, Explanation explanation) {
        return minimal.isDone() ? ""
                : "; shrinking %s, so a smaller trigger may exist%s".formatted(end(explanation), remedy(explanation));
    }

    private static String end(Explanation explanation) {
        return remedy(explanation).isEmpty() ? "ended early" : "ran out of time";
    }

    private static String remedy(Explanation explanation) {
        return explanation.gapsOf(Stage.SHRINKING).filter(StageGap::isLackOfTime).findFirst()
                .map(gap -> gap.reason() == StageGap.Reason.OUT_OF_BUDGET ? " (raise detsim.budget)"
                        : " (raise detsim.explain)")
                .orElse("");
    }

    /** Call this only for a run without random faults. Any fault is then the test's own. */
    private static boolean hasOwnFaults(RunResult run) {
        return run.events().stream().anyMatch(TraceEvent::isFault);
    }

    private static String withoutTrigger(Reduction minimal) {
        boolean needsPreemptions = minimal.cause().pair().isPresent();
        if (hasOwnFaults(minimal.run())) {
            return "no random fault or delay" + (needsPreemptions ? ", but the seed's preemptions" : "") + OWN_FAULTS;
        }
        return needsPreemptions ? "no injected fault or delay, but the seed's preemptions"
                : "no injected fault or delay; the seed also fails without them";
    }

    /** One line of a plan can preempt a thread more than once. */
    private static int preemptions(Reduction minimal) {
        return Math.max(minimal.switches(), (int) minimal.holdUps().stream()
                .filter(event -> event.payload() instanceof Payload.Preemption).count());
    }

    private static String counts(int faults, int delays, int preemptions, int operations) {
        return Stream.of(count(faults, "fault"), count(delays, "injected delay"), count(preemptions, "preemption"),
                count(operations, "operation")).filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
    }

    private static String count(int number, String noun) {
        return number == 0 ? "" : Figures.count(number, noun);
    }

    private static String items(Reduction minimal, RunResult original, int most, Function<TraceEvent, String> note) {
        boolean listsDelays = minimal.isDone()
                || minimal.needed() - minimal.faults().size() + minimal.switches() <= MOST_UNPROVEN_DELAYS;
        var delays = minimal.holdUps().stream().filter(_ -> listsDelays)
                .collect(Collectors.groupingBy(MinimalTrigger::site, LinkedHashMap::new, Collectors.toList()))
                .values().stream().map(atSite -> delay(atSite) + note.apply(atSite.getFirst()));
        var operations = minimal.operations().isEmpty() ? Stream.<String>empty()
                : Stream.of((minimal.operations().size() == 1 ? "operation " : "operations ")
                        + Plain.line(String.join(", ", minimal.operations())));
        // The original run has had more waits, so it knows more timeouts.
        var faults = minimal.faults().stream()
                .map(fault -> fault(fault) + TimeoutLines.note(fault.event(), original.counters().keySet()));
        List<String> all = Stream
                .of(faults, delays, operations,
                        minimal.cause().environment().stream())
                .flatMap(items -> items).toList();
        return Plain.first(all, most).stream().map(item -> "\n  " + item).collect(Collectors.joining());
    }

    /** One line of a plan can delay every visit to a site, by any thread and for any caller. */
    private static Object site(TraceEvent event) {
        return event.payload() instanceof Payload.Delay delay && delay.location().frame().isPresent()
                ? List.of(event.node(), delay.nanos(), delay.location().frame().get()) : new Object();
    }

    private static String delay(List<TraceEvent> atSite) {
        var first = atSite.getFirst();
        long times = atSite.stream().mapToLong(TraceEvent::times).sum();
        long threads = atSite.stream().map(TraceEvent::place).distinct().count();
        return "thread " + Plain.name(first.place()) + " " + first.payload().text()
                + (times > 1 && first.payload() instanceof Payload.Delay delay
                        ? " (%s times%s, %s in total)".formatted(Figures.count(times),
                                threads > 1 ? " in " + Figures.count(threads, "thread") : "",
                                Durations.text(times * delay.nanos()))
                        : "");
    }

    private static String fault(NeededFault fault) {
        return fault.beforeCall().map(call -> fault.event().description() + "\n    just before " + Plain.line(call))
                .orElseGet(() -> (fault.event().operation() > 0 ? "before operation " + fault.event().operation()
                        : (fault.event().effect() == 0 ? "at " : "after ") + Durations.text(fault.event().at()))
                        + ": " + fault.event().description());
    }
}
