package dev.detsim.runner.output;

import dev.detsim.RunResult;
import dev.detsim.core.trace.FieldWrite;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.explain.CausalChain;
import dev.detsim.runner.explain.CausalChain.Row;
import dev.detsim.runner.explain.Clues;
import dev.detsim.runner.explain.DetailedRun;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.NamedValue;
import dev.detsim.runner.explain.Requests;
import dev.detsim.runner.explain.Stall;
import dev.detsim.runner.explain.shrink.Cause;
import dev.detsim.runner.explain.shrink.RacingPair;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureMessage;
import dev.detsim.runner.finding.OwnFrames;
import dev.detsim.runner.jvm.RemoteThrowable;
import dev.detsim.runner.sweep.FailureKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a report tells about the run that it shows: the decisive moments, the causal chain, and the other recorded events. */
final class Story {
    /** The number of lines of the chain in files, which have more room than the console. */
    static final int LINES_IN_FILES = 48;

    private final Explanation explanation;
    private final Optional<RacingPair> pair;
    private final CausalChain chain;
    private final Optional<Stall> stall;
    private final Requests requests;

    Story(Explanation explanation) {
        this.explanation = explanation;
        var run = explanation.toldRun();
        // Without a detailed run, the report shows the minimal run and not the pair's.
        pair = cause().pair().filter(_ -> explanation.details().isPresent());
        var passing = twins().map(twins -> twins.passing().recording().evidence().history()).orElse(List.of());
        var history = untilFailure(run);
        requests = new Requests(history);
        stall = Stall.in(history, run.recording().evidence().suspects())
                .filter(found -> !hasRace() || !found.event().operation().isEmpty());
        chain = new CausalChain(history, new Clues(run.failure().map(Failure::places).orElse(List.of()),
                run.recording().writes().stream().map(FieldWrite::field).collect(Collectors.toSet()),
                run.failure().map(RemoteThrowable::messageOf).flatMap(NamedValue::in), pair, passing,
                cause().isDecidedByPair()));
    }

    /** Returns the history up to the failure. An uncaught exception is not repeated as output and as the end of its process. */
    private static List<TraceEvent> untilFailure(RunResult run) {
        var history = run.recording().evidence().history();
        int end = IntStream.range(0, history.size())
                .filter(i -> history.get(i).payload() instanceof Payload.Failing
                        && history.get(i).step() <= run.steps())
                .max().orElse(history.size() - 1);
        return ofLastTest(history.isEmpty() ? run.events() : history.subList(0, end + 1)).stream()
                .filter(event -> !FailureKind.UNCAUGHT.ended(run) || event.step() < run.steps()
                        || (event.kind() != Kind.PROCESS && event.kind() != Kind.OUTPUT))
                .toList();
    }

    private static List<TraceEvent> ofLastTest(List<TraceEvent> events) {
        return events.reversed().stream().takeWhile(event -> !(event.payload() instanceof Payload.NextTest)).toList()
                .reversed();
    }

    private Cause cause() {
        return explanation.reduction().map(Reduction::cause).orElse(Cause.UNKNOWN);
    }

    boolean hasRace() {
        return cause().pair().isPresent();
    }

    Optional<DetailedRun.Twins> twins() {
        return explanation.details().flatMap(DetailedRun::twins);
    }

    /** Returns the section on the unusual symptoms, with at most so many. */
    Optional<String> symptoms(int most) {
        return new SymptomSection(explanation.toldRun(), explanation.rarity()).text(most);
    }

    /** Returns the requests that have touched what the check read, unless the timeline is the first section with events and has them all. */
    List<Requests.Trail> trails(int linesOfChain) {
        var run = explanation.toldRun();
        var onChain = chain(linesOfChain).stream().map(Row::event).toList();
        boolean isOfCheck = run.failure().map(FailureKind::of).filter(kind -> kind == FailureKind.ASSERTION).isPresent()
                && run.recording().evidence().suspects().isEmpty();
        return !isOfCheck ? List.of() : requests.touchingReads(new FailureMessage(run).text()).stream()
                .filter(trail -> hasRace() || trail.resource().isEmpty() || !onChain.containsAll(trail.events()))
                .toList();
    }

    /** Returns a phrase that names the message which a delayed write carries; empty for other events. */
    String carried(TraceEvent event) {
        return requests.carriedBy(event).map(message -> ", before it sends " + Plain.line(message)).orElse("");
    }

    /** Returns the sections on a stall, on recovery, and on the two racing accesses or the window of a fault, with at most so many frames of each stack. */
    Optional<String> decisiveMoments(int frames) {
        return Stream
                .of(stall.map(found -> FaultSections.stall(found, frames)),
                        FaultSections.recovery(chain.recovery(), frames, OwnFrames.of(explanation.subject())),
                        cause().pair().map(_ -> DecisiveMoments.of(cause(), chain.racingAccesses(), requests, frames)),
                        cause().window().map(window -> FaultSections.window(window, frames)))
                .flatMap(Optional::stream).reduce((first, second) -> first + "\n" + second);
    }

    /** Returns the same for the JSON report. */
    Optional<MomentsReport> momentsReport() {
        return decisiveMoments(MomentsReport.MOST_FRAMES).map(text -> new MomentsReport(Plain.text(text),
                Stream.of(stall.map(FaultSections::moment).stream(),
                        chain.recovery().stream().map(FaultSections::moment),
                        cause().pair().stream()
                                .flatMap(race -> DecisiveMoments.moments(race, chain.racingAccesses(), requests)),
                        cause().window().stream().flatMap(FaultSections::moments)).flatMap(part -> part).toList()));
    }

    /** Returns the part of the chain that fits into so many lines of a console. */
    List<Row> chain(int lines) {
        return chain.rows(lines, Timeline::height).stream().map(row -> row.noting(carried(row.event()))).toList();
    }

    /** Returns the recorded events, and the reads, writes and other events of the chain that a recording does not keep. */
    List<TraceEvent> events() {
        var recorded = ofLastTest(explanation.told().events());
        var onChain =
                chain(LINES_IN_FILES).stream().map(Row::event).filter(event -> event.kind() != Kind.LINK).toList();
        var known = onChain.stream().collect(Collectors.toSet());
        var others = recorded.stream().filter(event -> !known.contains(event.repeated(1)) && !known.contains(event));
        // The sort is stable. A step begins with the switch to its thread, and the chain knows the order within it best.
        return Stream.concat(onChain.stream(), others).sorted(Comparator.comparingLong(TraceEvent::step)
                .thenComparing(event -> event.kind() != Kind.STEP).thenComparingLong(TraceEvent::nanos)).toList();
    }
}
