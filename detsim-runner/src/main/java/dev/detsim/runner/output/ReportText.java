package dev.detsim.runner.output;

import dev.detsim.ErrorHandlingError;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.LastValues;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.EventTable;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.explain.CausalChain.Row;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureMessage;
import dev.detsim.runner.finding.Frames;
import dev.detsim.runner.finding.OwnFrames;
import dev.detsim.runner.finding.RaceNotice;
import dev.detsim.runner.finding.Rarity;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.run.WriteNotice;
import dev.detsim.runner.search.FailureGroup;
import dev.detsim.runner.sweep.LostSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out a failure report, cause first: briefly for the console, and in full for a file. */
final class ReportText {
    private static final int CONSOLE_LINES = 46;
    private static final int MOST_EVENTS = 17;
    private static final int FEWEST_EVENTS = 10;
    /** The cause should be visible without scrolling. */
    private static final int FIRST_SCREEN = 25;
    private static final int MOST_ITEMS = 4;
    private static final int MOST_FRAMES = 3;
    private static final int RACING_FRAMES = 5;
    private static final int MOST_RACING_FRAMES = 16;
    private final Explanation explanation;
    private final Story story;
    private final FailureMessage message;
    private final String command;
    private final Settings options;

    ReportText(Explanation explanation, String command, Settings options) {
        this.explanation = explanation;
        this.story = new Story(explanation);
        this.message = new FailureMessage(explanation.toldRun());
        this.command = command;
        this.options = options;
    }

    Story story() {
        return story;
    }

    /** Returns what build tools repeat in their summaries. */
    String summary() {
        return headline() + (isOfHandling() ? "\n" + handling().get(1) : "") + "\nreproduce: " + command;
    }

    private boolean isOfHandling() {
        return explanation.first().failure().flatMap(ErrorHandlingError::bugOf).isPresent();
    }

    /** Returns the lines of a finding in error handling, whose message is its explanation. */
    private List<String> handling() {
        var details = new FailureMessage(explanation.first()).text().lines().skip(1).map("  "::concat);
        return Stream.of(Stream.of(headline()), details, Stream.of("reproduce: " + command),
                ReplayStatus.divergence(explanation, MOST_FRAMES).stream()).flatMap(lines -> lines).toList();
    }

    /** Returns about 50 lines at most, which end with this footer. */
    String console(List<String> footer) {
        if (isOfHandling()) {
            return Stream
                    .concat(handling().stream(), footer.stream().filter(line -> line.matches("(Keep|Full report).*")))
                    .collect(Collectors.joining("\n"));
        }
        var head = new ArrayList<>(List.of(headline()));
        head.addAll(firstLines());
        head.addAll(cause(story.hasRace() ? MOST_ITEMS / 2 : MOST_ITEMS, MOST_FRAMES));
        var tail = new ArrayList<String>();
        if (story.events().stream().noneMatch(event -> event.kind() == Kind.ACCESS || event.kind() == Kind.DISK)) {
            LastValues.of(explanation.told().writes(), 2).ifPresent(tail::add);
        }
        if (!message.listsThreads()) {
            section("Blocked threads:", Plain.first(explanation.told().waiting(), MOST_ITEMS)).ifPresent(tail::add);
            section("Threads that could not be stopped:", Plain.first(explanation.leftovers(), MOST_ITEMS))
                    .ifPresent(tail::add);
        }
        SpeedUpNotice.of(explanation.first()).ifPresent(tail::add);
        SpeedUpNotice.ofThrottle(explanation.first()).ifPresent(tail::add);
        RaceNotice.section(explanation.first().races()).ifPresent(tail::add);
        tail.addAll(Plain.first(others(), MOST_ITEMS));
        original().ifPresent(tail::add);
        tail.add(ReplayStatus.line(explanation));
        tail.addAll(footer);
        // The first screen also holds the heading, the row of the failure, and for a race the first blocked thread.
        long room = Math.min(
                FIRST_SCREEN
                        - (story.hasRace() || explanation.told().events().stream().noneMatch(TraceEvent::isFault) ? 4
                                : 2),
                CONSOLE_LINES - lineCount(tail)) - lineCount(head);
        chain(Math.clamp(room, FEWEST_EVENTS, MOST_EVENTS)).ifPresent(head::add);
        return String.join("\n", head) + "\n" + String.join("\n", tail);
    }

    /** Returns everything that is known, and this footer. */
    String full(List<String> footer) {
        var text = new ArrayList<>(isOfHandling() ? handling() : List.of(headline()));
        if (!isOfHandling()) {
            text.addAll(firstLines());
            text.addAll(cause(Integer.MAX_VALUE, Integer.MAX_VALUE));
        }
        chain(Story.LINES_IN_FILES).ifPresent(text::add);
        LastValues.of(explanation.told().writes(), Integer.MAX_VALUE).ifPresent(text::add);
        section("Blocked threads:", explanation.told().waiting()).ifPresent(text::add);
        SpeedUpNotice.of(explanation.first()).ifPresent(text::add);
        SpeedUpNotice.ofThrottle(explanation.first()).ifPresent(text::add);
        RaceNotice.of(explanation.subject().spoken(), explanation.first().races()).ifPresent(text::add);
        section("Threads that could not be stopped:", explanation.leftovers()).ifPresent(text::add);
        text.addAll(others());
        text.add(ReplayStatus.line(explanation));
        text.addAll(footer);
        text.add("Options: " + options.given().spoken());
        explanation.shown().failure().ifPresent(thrown -> text.add("Exception:\n" + Frames.stackTrace(thrown)));
        if (!story.events().isEmpty()) {
            text.add("Recorded events%s (all faults and process changes, and some of the other events):\n%s"
                    .formatted(whichRun(), EventTable.full(story.events())));
        }
        return String.join("\n", text);
    }

    private List<String> firstLines() {
        return message.brief(OwnFrames.of(explanation.subject()));
    }

    private static long lineCount(List<String> sections) {
        return sections.stream().flatMap(String::lines).count();
    }

    private String headline() {
        return isOfHandling() ? message.headline()
                : "seed %d %s: %s".formatted(explanation.shown().seed(), Failure.verb(explanation.first()),
                        message.headline());
    }

    private List<String> cause(int items, int frames) {
        var input = explanation.first().recording().input().filter(generated -> !generated.text().isEmpty())
                .map(generated -> "Input: " + Plain.line(generated.text()));
        return Stream
                .of(input, Optional.of("reproduce: " + command),
                        story.symptoms(items > MOST_ITEMS ? items : Rarity.MOST_SHOWN), requests(),
                        ReplayRisks.of(explanation.first()), classification(),
                        ReplayStatus.divergence(explanation, frames),
                        MissingServers.of(explanation), OldTools.of(explanation.shown().failure()),
                        story.decisiveMoments(Math.clamp(frames, RACING_FRAMES, MOST_RACING_FRAMES)),
                        trigger(items), StageGaps.lines(explanation),
                        WriteNotice.missing(explanation.told(), options.output()))
                .flatMap(Optional::stream).toList();
    }

    private Optional<String> requests() {
        return story.trails(FEWEST_EVENTS).stream().map(trail -> trail.heading() + "\n"
                + Timeline
                        .brief(Row.unmarked(trail.events())))
                .reduce((first, next) -> first + "\n" + next);
    }

    private Optional<String> classification() {
        return explanation.diagnosis().filter(_ -> explanation.subject().isOrdinary())
                .map(diagnosis -> "Classification: " + diagnosis.text());
    }

    /** A failure that every seed has needs no trigger. */
    private Optional<String> trigger(int items) {
        boolean isCertain = explanation.diagnosis().filter(found -> found.category().needsNoTrigger()).isPresent();
        return isCertain ? Optional.empty() : Optional.of(MinimalTrigger.of(explanation, items, story::carried));
    }

    private Optional<String> chain(int lines) {
        var rows = new ArrayList<>(story.chain(lines));
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        var label = rows.stream().map(Row::event).allMatch(ReportText::isOfThreads) ? "Interleaving" : "Timeline";
        var run = explanation.toldRun();

        rows.add(new Row(new TraceEvent(run.steps(), run.nanos(), "", "", Kind.PROCESS,
                "the test fails"),
                false, Optional.empty()));
        var gaps = rows.stream().anyMatch(Row::followsGap) ? "; " + Timeline.GAP + " marks omitted events" : "";
        return Optional
                .of(label + whichRun() + " (causal chain, in virtual time" + gaps + "):\n" + Timeline.brief(rows));
    }

    static boolean isOfThreads(TraceEvent event) {
        return switch (event.kind()) {
            case STEP, ACCESS, LINK, HOLD_UP, WAKE_UP, WRITE, OUTPUT -> true;
            default -> false;
        };
    }

    /** The reproduce command replays the original run, whose message can have other values. */
    private Optional<String> original() {
        return Optional.of(Failure.headline(explanation.shown())).filter(own -> !own.equals(message.headline()))
                .map("Before shrinking: "::concat);
    }

    private String whichRun() {
        return explanation.tellsMinimalRun() ? " of the minimal run"
                : explanation.isDeterministic() ? "" : " of the run that failed";
    }

    private List<String> others() {
        var failed = FailureGroup.of(explanation.subject(),
                explanation.failure().others().stream().filter(other -> !LostSeed.is(other)).toList());
        var lost = explanation.failure().others().stream().filter(LostSeed::is);
        return Stream.concat(failed.stream().map(group -> "Also failed: " + group.line()),
                lost.map(other -> "Also lost: seed %d: %s".formatted(other.seed(), Failure.headline(other)))).toList();
    }

    private static Optional<String> section(String label, List<String> lines) {
        return lines.isEmpty() ? Optional.empty()
                : Optional.of(lines.stream().map(line -> "\n  " + Plain.line(line))
                        .collect(Collectors.joining("", label, "")));
    }
}
