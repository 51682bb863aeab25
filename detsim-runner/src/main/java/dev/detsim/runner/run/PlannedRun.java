package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanFit;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.jvm.Fingerprint;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.plan.PlanFile;
import dev.detsim.runner.plan.Trial;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Runs the plan of a file, and says if that is another run than the one that the plan was written of: since somebody has edited it, or
 * since something else is no longer what it was.
 *
 * @param text        the text of the plan
 * @param runner      runs it
 * @param fingerprint what the run depends on besides
 * @param err         is told
 */
public record PlannedRun(String text, SeedRunner runner, Supplier<Fingerprint> fingerprint, PrintStream err)
        implements
            SeedRunner {
    private static final String OTHER_RUN =
            "detsim: warning: this run diverged from the run that the plan records: the trace hash was %s and is now %s";
    private static final String MISFIT = "detsim: warning: the run did not follow this line of the plan: [%s]";
    private static final Pattern FINGERPRINT = Pattern.compile("(?m)^# (?:environment )?fingerprint (\\S+)");

    /** Returns a runner that also compares each run with the trial's plan file, if there is one. */
    public static SeedRunner of(Trial trial, SeedRunner runner) {
        return trial.settings().mode() instanceof Mode.PlanReplay(Path file)
                ? new PlannedRun(PlanFile.given(file), runner, trial::fingerprint, trial.around().console().err())
                : runner;
    }

    @Override
    public RunResult run(RunOptions options, SimBody body) {
        try (var file = new PlanFile()) {
            var written = options.planFile().isPresent() ? options : options.planWrittenTo(file.name());
            var result = runner.run(written, body);
            compare(options, result, PlanFile.read(written.planFile().orElseThrow()));
            return result;
        }
    }

    private void compare(RunOptions options, RunResult result, String ran) {
        if (!ran.isBlank()) {
            PlanFit.firstMisfit(options.plan(), PlanText.parse(ran))
                    .ifPresent(line -> err.println(MISFIT.formatted(line)));
        }
        PlanText.hash(text).stream().filter(then -> then != result.hash())
                .forEach(then -> sayWhatChanged(then, result.hash()));
    }

    private void sayWhatChanged(long then, long now) {
        err.println(OTHER_RUN.formatted(hex(then), hex(now)));
        FINGERPRINT.matcher(text).results().findFirst().flatMap(old -> fingerprint.get().differenceFrom(old.group(1)))
                .ifPresent(difference -> err.println("detsim: " + difference));
    }

    private static String hex(long hash) {
        return HexFormat.of().toHexDigits(hash);
    }

    /** Says in the plan that a test has left what the run depended on besides. */
    public static void sign(Trial trial) {
        trial.settings().files().plan().map(Path::toString).ifPresent(file -> {
            var plan = PlanFile.read(file);
            if (PlanText.hash(plan).isPresent() && !FINGERPRINT.matcher(plan).find()) {
                PlanFile.write(file,
                        plan.replaceFirst("\n", "\n# environment fingerprint " + trial.fingerprint() + "\n"));
            }
        });
    }
}
