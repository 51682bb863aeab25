package dev.detsim.runner.output;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Folds;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.explain.CausalChain.Row;
import dev.detsim.runner.explain.DetailedRun;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.finding.FailureMessage;
import dev.detsim.runner.finding.Frames;
import dev.detsim.runner.finding.OwnFrames;
import dev.detsim.runner.finding.Rarity;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.output.viewer.TraceViewer;
import dev.detsim.runner.output.viewer.TraceViewer.Line;
import dev.detsim.runner.output.viewer.TraceViewer.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Completes the trace viewer pages of a failure, so that they stand alone, tell its story and open at the minimal trigger.
 *
 * @param command the command that reproduces the failure
 * @param advice  the lines that say what the user must add to it
 */
record ViewerPage(Explanation explanation, Story story, String command, String advice) {
    private static final int FRAMES = 8;

    /**
     * Returns what the report says about the page; empty if the run recorded no events. If no detailed run has written a page, the recorded
     * events are written to {@code fallback}.
     */
    Optional<String> write(Path fallback, Settings options) throws IOException {
        var complete = explanation.details().flatMap(DetailedRun::page);
        var events = story.events();
        if (complete.isEmpty() && events.isEmpty()) {
            return Optional.empty();
        }
        ToLongFunction<TraceEvent> index = complete.isPresent() ? TraceEvent::index : writeEvents(fallback, events);
        var trigger = events.stream().filter(event -> explanation.tellsMinimalRun() && event.isDisturbance()).toList();
        TraceViewer.addFailure(complete.orElse(fallback), failure(explanation.toldRun()), List.of());
        TraceViewer.addStory(complete.orElse(fallback), sections(), trigger, index);
        var requested =
                options.files().events().filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".html"));
        if (requested.isPresent() && TraceViewer.isComplete(requested.get())) {
            TraceViewer.addFailure(requested.get(), failure(explanation.shown()), trigger);
        }
        return Optional.of(complete.map(Path::toString)
                .orElse(fallback + " (some events only; -Ddetsim.events=FILE.html records all)"));
    }

    /** Writes a page with only these events, and returns the function that finds them in it. */
    private ToLongFunction<TraceEvent> writeEvents(Path page, List<TraceEvent> events) {
        var run = explanation.toldRun();
        new Recording(events, events.size(), Folds.NONE).writeTo(page.toString(), explanation.subject().qualified(),
                run.seed(), run.failure().map(thrown -> new Ending.Failed(run.steps(), thrown.toString())));
        var indexes = new IdentityHashMap<TraceEvent, Integer>();
        events.forEach(event -> indexes.put(event, indexes.size()));
        return event -> Objects.requireNonNullElseGet(indexes.get(event), () -> events.indexOf(event));
    }

    private TraceViewer.Failure failure(RunResult run) {
        var message = new FailureMessage(run);
        var own = OwnFrames.of(explanation.subject());
        var frame = run.failure().filter(_ -> !message.listsThreads()).flatMap(thrown -> Frames.origin(thrown, own));
        return new TraceViewer.Failure(explanation.subject().qualified(), Long.toString(run.seed()), message.headline(),
                frame.map(line -> Location.original(line).toString()), message.frames(own), command, advice);
    }

    private List<Section> sections() {
        var chain = story.chain(Story.LINES_IN_FILES);
        return Stream.of(story.symptoms(Rarity.MOST_SHOWN).map(text -> section(text, List.of())).stream(),
                story.trails(0).stream().map(trail -> section(trail.heading(), Row.unmarked(trail.events()))),
                story.decisiveMoments(FRAMES).map(text -> section(text, List.of())).stream(),
                Stream.of(section("Causal chain:", chain)).filter(_ -> !chain.isEmpty())).flatMap(all -> all).toList();
    }

    private static Section section(String text, List<Row> rows) {
        return new Section(text,
                rows.stream().map(row -> new Line(row.event(), Timeline.text(row), row.followsGap())).toList());
    }
}
