package dev.detsim.runner.output;

import dev.detsim.Race;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.WholeFile;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.SharedReport;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureFiles;
import dev.detsim.runner.finding.Frames;
import dev.detsim.runner.finding.OwnFrames;
import dev.detsim.runner.finding.RaceNotice;
import dev.detsim.runner.finding.ReproduceCommand;
import dev.detsim.runner.jvm.Fingerprint;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/** Creates the report of a failing seed: its files, the exception that the console shows, and its entry in the JSON report. */
public final class FailureReport {
    private final LaunchTool tool;
    private final Fingerprint fingerprint;
    private final Settings options;
    private final Replays replays;

    /** Reports for runs under these conditions. */
    public FailureReport(LaunchTool tool, Fingerprint fingerprint, Settings options, Replays replays) {
        this.tool = tool;
        this.fingerprint = fingerprint;
        this.options = options;
        this.replays = replays;
    }

    /** Returns the writer of a trial's failure reports. */
    public static FailureReport of(Trial trial) {
        return new FailureReport(trial.around().tool(), trial.fingerprint(), trial.settings(),
                trial.around().replays());
    }

    /**
     * Writes the files of a failure, and returns the report as an exception whose cause is what the test threw. If the full report cannot be
     * saved, the exception contains it.
     */
    public AssertionFailedError error(Explanation explanation) {
        try {
            return write(explanation);
        } catch (RuntimeException | LinkageError | AssertionError | VirtualMachineError e) {
            return unexplained(explanation.failure(), e);
        }
    }

    /** Returns the seed, the failure and the command, for a failure whose explanation has ended with an error. */
    public AssertionFailedError unexplained(Failure failure, Throwable error) {
        var run = failure.first();
        var summary = "seed %d %s: %s\nreproduce: %s".formatted(run.seed(), Failure.verb(run), Failure.headline(run),
                commandWithAdvice(failure));
        return ReportError.of(summary,
                summary + run.failure().map(thrown -> "\nException:\n" + Frames.stackTrace(thrown)).orElse("")
                        + "\ndetsim could not explain this failure. Please report this error:\n"
                        + Frames.stackTrace(error),
                run.failure().orElse(null));
    }

    private AssertionFailedError write(Explanation explanation) {
        var cause = explanation.first().failure().orElse(null);
        explanation.shown().failure().ifPresent(Frames::prune);
        var text = new ReportText(explanation, commandWithAdvice(explanation.failure()), options);
        var footer = footer(explanation);
        var console = files(explanation)
                .flatMap(files -> save(explanation, text, footer, files)).orElseGet(() -> text.full(footer));
        return error(text.summary(), console, cause);
    }

    private static AssertionFailedError error(String summary, String console, @Nullable Throwable cause) {
        var error = ReportError.of(summary, console, cause);
        if (cause != null) {
            Frames.prune(cause);
            error.setStackTrace(cause.getStackTrace());
        }
        return error;
    }

    /** Returns a few lines on a failure whose cause another test reports. No file is written. */
    public AssertionFailedError referring(Explanation explanation, SharedReport shared) {
        var run = explanation.first();
        var headline = "seed %d %s: %s".formatted(run.seed(), Failure.verb(run), Failure.headline(run));
        var command = "\nreproduce: " + commandWithAdvice(explanation.failure());
        var place = run.failure().flatMap(thrown -> Frames.origin(thrown, OwnFrames.of(explanation.subject())))
                .map(frame -> "\n  at " + Location.original(frame));
        return error(headline + command, headline + place.orElse("") + command + "\n" + shared.reference(),
                run.failure().orElse(null));
    }

    /** Returns the file with the full report that {@link #error(Explanation)} has saved, if any. */
    public Optional<Path> savedReport(Explanation explanation) {
        return files(explanation).map(FailureFiles::report).filter(Files::exists);
    }

    /** Returns the report of a run that fails only because of its data races, and saves it if there is a directory for reports. */
    public AssertionFailedError ofRaces(Explanation explanation, Collection<Race> races, Optional<String> effect) {
        var summary = RaceNotice.of(explanation.subject().spoken(), races).orElseThrow() + "\nreproduce: "
                + commandWithAdvice(explanation.failure());
        var text = summary + effect.map("\n"::concat).orElse("") + "\n" + String.join("\n", footer(explanation));
        var file = files(explanation).map(FailureFiles::report);
        try {
            return ReportError.of(summary, file.isEmpty() ? text
                    : text + "\nFull report: " + WholeFile.write(file.get(), Plain.text(text) + "\n"), null);
        } catch (IOException notSaved) {
            return ReportError.of(summary, text, null);
        }
    }

    /** Returns the entry for the JSON report. If that ends with an error, the entry is brief, and its text shows the error. */
    public SeedReport data(Explanation explanation) {
        return data(explanation, () -> text(explanation));
    }

    /** Returns the same for a failure whose cause another test reports. */
    public SeedReport data(Explanation explanation, SharedReport shared) {
        return data(explanation, () -> referring(explanation, shared).toString());
    }

    private SeedReport data(Explanation explanation, Supplier<String> text) {
        try {
            return SeedReport.of(explanation, command(explanation.failure()), script(explanation), text.get());
        } catch (RuntimeException | LinkageError | AssertionError | VirtualMachineError e) {
            return SeedReport.brief(explanation.failure(), command(explanation.failure()),
                    Optional.of(unexplained(explanation.failure(), e).toString()));
        }
    }

    /** The same of a further failing seed, which was not run again. */
    public SeedReport brief(Failure failure) {
        return SeedReport.brief(failure, command(failure), Optional.empty());
    }

    /** Returns the text of the full report, without the names of its files. */
    public String text(Explanation explanation) {
        return new ReportText(explanation, commandWithAdvice(explanation.failure()), options).full(footer(explanation));
    }

    private List<String> footer(Explanation explanation) {
        return Stream.of(Optional.of("Fingerprint: " + fingerprint),
                script(explanation).map(script -> Secrets.composed("Fast replay: " + Shell.word(script))),
                explanation.keepCommand().map("Keep as a regression test: "::concat)).flatMap(Optional::stream)
                .toList();
    }

    /** Returns the console report; empty if the files cannot be written. */
    private Optional<String> save(Explanation explanation, ReportText text, List<String> footer, FailureFiles files) {
        try {
            var lines = new ArrayList<>(footer);
            if (!explanation.first().recording().printed().isEmpty() && Files.exists(files.output())) {
                lines.add("Node output: " + files.output());
            }
            new ViewerPage(explanation, text.story(), command(explanation.failure()), ReproduceCommand.advice(tool))
                    .write(files.page(), options)
                    .ifPresent(page -> lines.add("Trace viewer: " + page));
            var inFile = new ArrayList<>(lines);
            var twins = text.story().twins();
            if (twins.isPresent()) {
                WholeFile.write(files.plan("failing"), twins.get().failingPlan());
                WholeFile.write(files.plan("passing"), twins.get().passingPlan());
                inFile.add("Twin plans: " + files.plan("failing") + " and " + files.plan("passing").getFileName());
            }
            WholeFile.write(files.report(), Plain.text(text.full(inFile)) + "\n");
            lines.add("Full report: " + files.report());
            return Optional.of(text.console(lines));
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** Returns the command that reproduces a failure. */
    public String command(Failure failure) {
        return ReproduceCommand.of(tool, fingerprint, options, failure);
    }

    /** Returns the command, followed by lines that name the properties which the user has to add. */
    public String commandWithAdvice(Failure failure) {
        return command(failure) + ReproduceCommand.advice(tool);
    }

    private Replays destination(Explanation explanation) {
        return FailureFiles.destination(replays, options.mode(), explanation.wasShrunk());
    }

    /** The output of the nodes was saved before it was known whether the failure would be shrunk. */
    private Optional<FailureFiles> files(Explanation explanation) {
        var test = explanation.test();
        var seed = explanation.first().seed();
        return FailureFiles.of(replays, explanation.subject(), seed, test)
                .flatMap(shared -> FailureFiles.of(destination(explanation), explanation.subject(), seed, test)
                        .map(own -> new FailureFiles(own.report(), own.page(), shared.output())));
    }

    private Optional<String> script(Explanation explanation) {
        var seed = explanation.first().seed();
        return destination(explanation).leave(explanation.subject(), seed, replayed(seed, explanation.failure()))
                .map(Path::toString);
    }

    /** The report of a replay names the same command. */
    private List<String> replayed(long seed, Failure failure) {
        var command = options.output().command().map(text -> new Setting(Knob.COMMAND, text, Knob.COMMAND.key()));
        var settings = Stream
                .concat(command.stream(),
                        ReproduceCommand.settings(seed, options, ReproduceCommand.more(options, failure)).stream())
                .map(Setting::toString);
        return Stream.concat(settings, Stream.of(tool.saved())).toList();
    }
}
