package dev.detsim.runner.phase;

import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.search.FailingCases;
import dev.detsim.runner.search.ScheduleSearch;
import dev.detsim.runner.trial.CaseFiles;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.Coverage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Enumerates schedules for at most so much real time. */
public record SchedulePhase(Duration time, CaseFiles files) implements Phase {
    @Override
    public Check check() {
        return Check.SCHEDULES;
    }

    @Override
    public Duration reserve(Duration share) {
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
