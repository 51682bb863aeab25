package dev.detsim.runner.search.exhaustive;

import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.plan.CaseFiles;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.TimeShare;
import dev.detsim.runner.search.Search;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Enumerates schedules for at most so much real time. */
public record ScheduleCheck(Duration time, CaseFiles files) implements Search {
    @Override
    public Check check() {
        return Check.SCHEDULES;
    }

    @Override
    public Duration reserve(Duration share, TimeShare seen) {
        return Collections.min(List.of(share, time));
    }

    @Override
    public Coverage run(Runs runs) {
        var result = new ScheduleSearch(runs, time).run();
        if (!result.lines().isEmpty()) {
            runs.trial().say(String.join("\n", result.lines()));
        }
        FailingCases.describe(result.failure().stream().toList(), files)
                .forEach(runs.trial()::print);
        return result.coverage();
    }
}
