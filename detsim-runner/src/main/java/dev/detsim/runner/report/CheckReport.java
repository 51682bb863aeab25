package dev.detsim.runner.report;

import dev.detsim.RunResult;
import dev.detsim.runner.compare.Divergence;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.sweep.Subject;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.opentest4j.AssertionFailedError;

/** The report of a seed whose run in another JVM was different. */
public final class CheckReport {
    private static final String TITLE =
            """
                    seed %d is NOT DETERMINISTIC: its replay in a forked JVM diverged. That is a bug in detsim, unless your \
                    code leaves the simulation or uses the static fields of a shared class.
                      in this sweep: %s
                      in %s: %s""";

    private final LaunchTool tool;
    private final Fingerprint fingerprint;
    private final Settings options;

    /** Reports for runs under these conditions. */
    public CheckReport(LaunchTool tool, Fingerprint fingerprint, Settings options) {
        this.tool = tool;
        this.fingerprint = fingerprint;
        this.options = options;
    }

    /**
     * Two runs of one seed that are not the same.
     *
     * @param test       the simulation
     * @param first      the run of the sweep
     * @param other      the other run
     * @param where      where that was
     * @param divergence where they part, if that was found
     */
    public record Mismatch(Subject test, RunResult first, RunResult other, String where,
            Optional<Divergence> divergence) {
    }

    /** The report as an exception. */
    public AssertionFailedError error(Mismatch mismatch) {
        var error =
                ReportError.of("seed %d is NOT DETERMINISTIC\n%s".formatted(mismatch.first().seed(), again(mismatch)),
                        text(mismatch), null);
        error.setStackTrace(new StackTraceElement[0]);
        return error;
    }

    /** The text of the report. */
    public String text(Mismatch mismatch) {
        var seed = mismatch.first().seed();
        var text = new StringJoiner("\n");
        text.add(TITLE.formatted(seed, ReplayStatus.outcome(mismatch.first()), mismatch.where(),
                ReplayStatus.outcome(mismatch.other())));
        ReplayRisks.of(mismatch.first()).or(() -> ReplayRisks.of(mismatch.other())).ifPresent(text::add);
        text.add(Parting.of(mismatch.divergence(), mismatch.first(), mismatch.other()));
        text.add(again(mismatch));
        text.add("Environment fingerprint: " + fingerprint);
        text.add("Options: " + options.given().spoken());
        return text.toString();
    }

    private String again(Mismatch mismatch) {
        return "Repeat the check: " + ReproduceCommand.of(tool, mismatch.test(), mismatch.first().seed(), options,
                List.of(new Setting(Knob.CHECK, "all", Knob.CHECK.key()))) + ReproduceCommand.advice(tool);
    }
}
