package dev.detsim.runner.output;

import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.finding.ReproduceCommand;
import dev.detsim.runner.jvm.Fingerprint;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.search.DeterminismCheck.Mismatch;
import java.util.List;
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

    private CheckReport(LaunchTool tool, Fingerprint fingerprint, Settings options) {
        this.tool = tool;
        this.fingerprint = fingerprint;
        this.options = options;
    }

    /** The report as an exception. */
    public static AssertionFailedError of(Trial trial, Mismatch mismatch) {
        return new CheckReport(trial.around().tool(), trial.fingerprint(), trial.settings()).error(mismatch);
    }

    private AssertionFailedError error(Mismatch mismatch) {
        var error =
                ReportError.of("seed %d is NOT DETERMINISTIC\n%s".formatted(mismatch.first().seed(), again(mismatch)),
                        text(mismatch), null);
        error.setStackTrace(new StackTraceElement[0]);
        return error;
    }

    private String text(Mismatch mismatch) {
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
