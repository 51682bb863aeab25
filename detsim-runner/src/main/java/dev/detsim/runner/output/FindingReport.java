package dev.detsim.runner.output;

import dev.detsim.Race;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.finding.Bug;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Finding;
import java.util.List;
import java.util.Optional;

/**
 * A finding in the JSON report. The components are its members there, and the schema says what they mean.
 *
 * @param failingRuns the runs that it has failed; the first one of a test's first finding is analyzed
 */
public record FindingReport(Bug.Kind kind, Finding.Level level, Optional<String> place, String description, Check check,
        long seed,
        long runs, Optional<String> command, Optional<String> plan, Optional<SeedReport.Cause> cause,
        List<String> names,
        Optional<Race> race, List<SeedReport> failingRuns) {
    /** Returns the entry of a failure, given at least one of its runs. */
    public static FindingReport ofFailure(Finding failure, List<SeedReport> runs) {
        var first = runs.getFirst();
        var sighting = failure.sightings().getFirst();
        var race = raceOf(failure);
        return new FindingReport(failure.bug().kind(), failure.level(), failure.bug().place(),
                race.map(FindingReport::describe).orElse(first.headline()), first.check(), first.seed(), failure.runs(),
                Optional.of(first.command()),
                first.takes().map(SeedReport.Needs::plan).or(first::plan)
                        .or(() -> Optional.of(sighting.run().planFor(sighting.test()))),
                first.cause(), List.of(), race, runs);
    }

    /** Returns the entry of a notice that {@code detsim.symptoms} can ignore. */
    public static FindingReport ofNotice(Finding notice, String command) {
        var bug = notice.bug().asNotice().orElseThrow();
        var cause = bug.thrown().map(thrown -> new SeedReport.Cause(thrown.type(), Plain.text(thrown.message()),
                thrown.frames().stream().map(frame -> Location.original(frame).toString()).toList(), Optional.empty()));
        var first = notice.first();
        return new FindingReport(notice.bug().kind(), notice.level(), notice.bug().place(),
                Plain.text(bug.description()), first.check(),
                first.run().seed(), notice.runs(), Optional.of(command), Optional.of(first.planFor("")), cause,
                bug.names(), Optional.empty(), List.of());
    }

    /** Returns the entry of a data race that has failed no test. */
    public static FindingReport ofRace(Finding notice) {
        var race = raceOf(notice).orElseThrow();
        return new FindingReport(notice.bug().kind(), notice.level(), notice.bug().place(), describe(race), Check.RACES,
                race.seed(),
                notice.runs(), Optional.empty(), Optional.empty(), Optional.empty(), List.of(), Optional.of(race),
                List.of());
    }

    private static Optional<Race> raceOf(Finding finding) {
        return finding.bug() instanceof Bug.DataRace(Race race) ? Optional.of(race) : Optional.empty();
    }

    private static String describe(Race race) {
        return "a data race on " + race.memory();
    }
}
