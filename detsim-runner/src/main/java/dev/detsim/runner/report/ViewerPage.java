package dev.detsim.runner.report;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Folds;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.cause.CausalChain.Row;
import dev.detsim.runner.cause.Requests;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.viewer.TraceViewer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Completes the trace viewer pages of a failure, so that they tell its story and open at the minimal trigger. */
final class ViewerPage {
    private static final int FRAMES = 8;

    private ViewerPage() {
    }

    /**
     * Returns what the report says about the page; empty if the run recorded no events. If no detailed run has written a page, the recorded
     * events are written to {@code fallback}.
     */
    static Optional<String> write(Explanation explanation, Story story, Path fallback, Settings options)
            throws IOException {
        var complete = explanation.details().flatMap(DetailedRun::page);
        var events = story.events();
        if (complete.isEmpty() && events.isEmpty()) {
            return Optional.empty();
        }
        if (complete.isEmpty()) {
            var run = explanation.toldRun();
            new Recording(events, events.size(), Folds.NONE).writeTo(fallback.toString(),
                    explanation.subject().qualified(),
                    run.seed(), run.failure().map(thrown -> new Ending.Failed(run.steps(), thrown.toString())));
        }
        TraceViewer.addStory(complete.orElse(fallback),
                story.symptoms(SymptomSection.MOST_SHOWN).map(text -> text + "\n\n").orElse("")
                        + story.trails(0).stream().map(ViewerPage::requests).collect(Collectors.joining())
                        + story.decisiveMoments(FRAMES).map(text -> text + "\n\n").orElse("")
                        + Timeline.linkable(story.chain(Story.LINES_IN_FILES)));
        if (explanation.tellsMinimalRun()) {
            List<TraceEvent> trigger = events.stream().filter(TraceEvent::isDisturbance).toList();
            TraceViewer.markTrigger(complete.orElse(fallback), trigger);
            var requested = options.files().events().map(Path::toString)
                    .filter(file -> file.toLowerCase(Locale.ROOT).endsWith(".html"));
            if (requested.isPresent()) {
                TraceViewer.markTrigger(Path.of(requested.get()), trigger);
            }
        }
        return Optional.of(complete.map(Path::toString)
                .orElse(fallback + " (some events only; -Ddetsim.events=FILE.html records all)"));
    }

    private static String requests(Requests.Trail trail) {
        return trail.heading() + "\n" + Timeline.linkable(Row.unmarked(trail.events())) + "\n\n";
    }
}
