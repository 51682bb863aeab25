package dev.detsim.runner.output;

import dev.detsim.ErrorHandlingError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.WholeFile;
import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureFiles;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.plan.Corpus;
import dev.detsim.runner.plan.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Prepares the one step that turns a reported failure into a regression test: a copy of its plan into the {@linkplain Corpus#DEFAULT default corpus}. */
public final class KeptPlan {
    private KeptPlan() {
    }

    /**
     * Saves the plan of a failure beside its report, and returns the explanation with the command that keeps it. There is no command if the
     * plan has a file already, or if {@code detsim.corpus} saves it.
     *
     * @param unshrunk the plan to save if there is no minimal one
     */
    public static Explanation offer(Trial trial, Occurrence finding, Explanation explanation, String unshrunk) {
        if (trial.settings().files().corpus().isPresent() || finding.origin() instanceof Occurrence.Saved
                || explanation.first().steps() == 0) {
            return explanation;
        }
        var target = Corpus.DEFAULT.toAbsolutePath();
        try {
            var name = new Corpus(target).fileFor(trial.subject(), nameOf(finding, explanation),
                    explanation.first().seed());
            return explanation.keptBy(save(trial, explanation, unshrunk).map(file -> "mkdir -p %s && cp %s %s"
                    .formatted(Shell.word(target.toString()), Shell.word(file.toString()),
                            Shell.word(name.toString())))
                    .map(Secrets::composed));
        } catch (IOException | UncheckedIOException e) {
            trial.warn("cannot save the plan of this failure: " + e + ". Save it with detsim.planTo");
            return explanation;
        }
    }

    /** One test can drive the main code into several bugs. */
    private static String nameOf(Occurrence finding, Explanation explanation) {
        return finding.nameOf(explanation.test())
                + explanation.first().failure().flatMap(ErrorHandlingError::bugOf).map(HandlingBug::place)
                        .map(place -> "." + place.getMethodName() + place.getLineNumber()).orElse("");
    }

    /** A replay does not shrink, so it names the plan of the sweep that has found the same failure. */
    private static Optional<Path> save(Trial trial, Explanation explanation, String unshrunk) throws IOException {
        var replays = trial.around().replays();
        var ofSweep = file(replays, explanation);
        var own =
                file(FailureFiles.destination(replays, trial.settings().mode(), explanation.wasShrunk()), explanation);
        if (ofSweep.isEmpty() || own.isEmpty()) {
            return Optional.empty();
        } else if (!own.equals(ofSweep) && trial.settings().mode() instanceof Mode.SingleSeed
                && states(ofSweep.get(), explanation.first())) {
            return ofSweep;
        }
        return Optional.of(WholeFile.write(own.get(), text(trial, explanation, unshrunk)));
    }

    /** Returns the content of a file with the minimal plan of a failure, or else with the given plan. */
    static String text(Trial trial, Explanation explanation, String unshrunk) {
        return Corpus.text(trial.subject(), Plain.text(Failure.headline(explanation.first())),
                explanation.trigger().filter(_ -> explanation.isDeterministic()).map(Reduction::plan).orElse(unshrunk));
    }

    private static Optional<Path> file(Replays replays, Explanation explanation) {
        return FailureFiles.of(replays, explanation.subject(), explanation.first().seed(), explanation.test())
                .map(files -> files.plan("keep"));
    }

    /** Returns whether a file has a plan that states the failure of a run. */
    static boolean states(Path plan, RunResult run) throws IOException {
        try {
            return Files.exists(plan) && PlanText.parse(Files.readString(plan)).failure()
                    .flatMap(stated -> run.failure().filter(thrown -> FailureIdentity.matches(stated, thrown)))
                    .isPresent();
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
