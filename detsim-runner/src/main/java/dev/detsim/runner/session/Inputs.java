package dev.detsim.runner.session;

import dev.detsim.runner.finding.Baseline;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.search.shard.Results;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * What a test run reads before its first test.
 *
 * @param now     the time around which the simulated clocks of all tests start
 * @param earlier the report of {@code detsim.prove}
 */
record Inputs(Instant now, Baseline baseline, Optional<EarlierReport> earlier) {
    /** Reads the files that the options name. A replay ignores the baseline, so that it shows its failure. */
    static Inputs read(Settings settings, Instant created) {
        var mode = settings.mode();
        var baseline =
                settings.files().baseline().filter(_ -> !mode.isReplay()).map(Baseline::read).orElse(Baseline.NONE);
        var now = switch (mode) {
            case Mode.Shard shard -> Results.date(shard.sharding().directory().toString(), created);
            case Mode.Merge merge -> Results.date(merge.sharding().directory().toString(), created);
            default -> created;
        };
        return new Inputs(now, baseline, mode instanceof Mode.FixVerification(Path report)
                ? Optional.of(new EarlierReport(report.toString(), TestReports.module())) : Optional.empty());
    }
}
