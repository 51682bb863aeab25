package dev.detsim.runner.output;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.explain.CausalChain;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Frames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What happened in a failing run, as steps in plain words: for people who do not run it, but know the code. That a thread goes on at a line
 * also says how far it had come before.
 */
final class Steps {
    /** The node on which the body of a test runs. */
    private static final String TEST = "test/";
    private static final int MOST_EVENTS = 24;
    private static final Pattern FRAME = Pattern.compile("(?:[\\w$]+\\.)*([\\w$]+\\.[\\w$<>]+)\\(([^()]*)\\)");

    private final List<TraceEvent> events;
    private final List<String> steps = new ArrayList<>();

    private Steps(List<TraceEvent> events) {
        this.events = events;
    }

    /** The steps of a failure, the last of which is that the test fails. */
    static List<String> of(Explanation explanation, Story story) {
        var steps = new Steps(story.events().stream().allMatch(ReportText::isOfThreads) ? story.events()
                : story.chain(MOST_EVENTS).stream().map(CausalChain.Row::event).toList());
        steps.addAll();
        var place = explanation.shown().failure().flatMap(Frames::origin).map(frame -> " at " + frame).orElse("");
        steps.steps.add(plain("The test fails%s: %s".formatted(place, literal(Failure.headline(explanation.shown())))));
        return steps.steps;
    }

    private void addAll() {
        for (int i = 0; i < events.size(); i++) {
            var event = events.get(i);
            if (event.kind() != Kind.STEP) {
                steps.add(plain(other(event)));
            } else if (i == 0 || !isStepOf(events.get(i - 1), event)) {
                steps.add(plain(turn(event, end(i))));
            }
        }
    }

    private static boolean isStepOf(TraceEvent event, TraceEvent other) {
        return event.kind() == Kind.STEP && event.place().equals(other.place());
    }

    /** Where the thread whose turn begins there makes room for another one; empty if it is held up there, or never had another turn. */
    private Optional<String> end(int begin) {
        var thread = events.get(begin).place();
        var others = events.subList(begin, events.size()).stream()
                .dropWhile(event -> isStepOf(event, events.get(begin))).toList();
        var next = others.stream().filter(event -> event.place().equals(thread)).findFirst();
        return next.isEmpty() ? Optional.of("until it ends or blocks").filter(_ -> !others.isEmpty())
                : next.get().payload() instanceof Payload.ThreadResumed(var location)
                        && !location.equals(Location.UNKNOWN)
                                ? Optional.of(location.after("until it is")) : Optional.empty();
    }

    private static String turn(TraceEvent event, Optional<String> end) {
        return name(event) + " " + literal(event.detail()) + end.map(place -> ", and runs " + place).orElse("");
    }

    private static String other(TraceEvent event) {
        return switch (event.kind()) {
            case HOLD_UP, ACCESS, LINK, PROCESS, TIMEOUT, WAKE_UP -> name(event) + " " + first(event.detail());
            case OUTPUT -> "%s prints: %s".formatted(name(event), first(event.detail()));
            case FAULT ->
                (event.place().isEmpty() ? "" : name(event) + ": ") + first(event.detail().replace('\n', ' '));
            default -> event.place().isEmpty() ? first(event.detail())
                    : "%s: %s".formatted(name(event), first(event.detail()));
        };
    }

    private static String first(String text) {
        return text.lines().findFirst().map(Plain::line).map(Steps::literal).orElse("");
    }

    /** Keeps a backtick of the program from opening a code span. */
    private static String literal(String text) {
        return text.replaceAll("(\\\\*)`", "$1$1\\\\`");
    }

    /** Whoever has one node only need not know of it. */
    private static String name(TraceEvent event) {
        var name = event.place().startsWith(TEST) ? event.place().substring(TEST.length()) : event.place();
        return "`" + Plain.name(name).replace('`', '\'') + "`";
    }

    /** Methods without their packages, before the line. */
    private static String plain(String text) {
        return FRAME.matcher(Plain.text(text)).replaceAll("`$1` ($2)");
    }

    /** The steps of a test as text for an issue; empty if none of its failures has any. */
    static Optional<String> issue(TestReport test) {
        return test.firstFailure().filter(failure -> !failure.steps().isEmpty())
                .map(failure -> """
                        ## %s fails after these steps

                        %s

                        %,d of %,d simulated runs failed. Each run tried a different interleaving, and a real machine can produce this one.

                        """
                        .formatted(Markdown.escape(test.test()), numbered(failure.steps()), test.seeds().failed(),
                                test.seeds().ran()));
    }

    private static String numbered(List<String> steps) {
        return IntStream.range(0, steps.size()).mapToObj(i -> "%d. %s".formatted(i + 1, Markdown.escape(steps.get(i))))
                .collect(Collectors.joining("\n"));
    }
}
