package dev.detsim.junit.report;

import dev.detsim.RunResult;
import dev.detsim.core.trace.LastValues;
import dev.detsim.junit.jvm.Replays;
import dev.detsim.junit.knob.Knob;
import dev.detsim.junit.knob.Knobs;
import dev.detsim.junit.knob.Setting;
import dev.detsim.junit.report.Failure.Again;
import dev.detsim.junit.sweep.LostSeed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/**
 * The report of a failing seed: first what failed and the command that reproduces it, then when, what each node did
 * last, and what the run depended on.
 */
public final class FailureReport {
    private static final String SOONER = "without a build: ";
    private static final String NOT_RUN_AGAIN = "run again: no, since %s";
    private static final String DIFFERENT =
            """
                    DOES NOT REPRODUCE: seed %d took another course when it was run again%s. The failure is real, and what follows is \
                    the run that failed. Something had a say that detsim does not control: that is a fault of detsim, unless your code \
                    leaves the simulation.
                      first: %s
                      again: %s""";

    private final LaunchTool tool;
    private final Fingerprint fingerprint;
    private final Knobs knobs;
    private final Replays replays;

    /** Reports for runs under these conditions. */
    public FailureReport(LaunchTool tool, Fingerprint fingerprint, Knobs knobs, Replays replays) {
        this.tool = tool;
        this.fingerprint = fingerprint;
        this.knobs = knobs;
        this.replays = replays;
    }

    /** The report as an exception: its frames are the user's, its cause is what the test threw. */
    public AssertionFailedError error(Failure failure) {
        var cause = failure.first().failure().orElse(null);
        var command = reproduce(failure);
        var error = ReportError.of(headline(failure) + "\n" + command, text(failure, command), cause);
        if (cause != null) {
            Frames.prune(cause);
            error.setStackTrace(cause.getStackTrace());
        }
        return error;
    }

    /** What the runs depend on besides their seeds. */
    public Fingerprint fingerprint() {
        return fingerprint;
    }

    /** The report for machines. */
    public SeedReport data(Failure failure) {
        return SeedReport.of(failure, command(failure), script(failure), text(failure));
    }

    /** The same of a further failing seed, which was not run again. */
    public SeedReport brief(Failure failure) {
        return SeedReport.brief(failure, command(failure));
    }

    /** The text of the report. */
    public String text(Failure failure) {
        return text(failure, reproduce(failure));
    }

    private String text(Failure failure, String command) {
        var text = new StringJoiner("\n");
        var shown = failure.shown();
        text.add(headline(failure));
        differentRun(failure).ifPresent(text::add);
        text.add(command);
        if (!failure.isLost()) {
            text.add("when: " + when(shown));
        }
        sameRun(failure).ifPresent(text::add);
        failure.detail().ifPresent(detail -> text.add("what failed:\n" + detail));
        LastValues.of(failure.told().writes()).map(Plain::text).ifPresent(text::add);
        WriteNotice.missing(failure.told(), knobs).ifPresent(text::add);
        MissingServers.of(failure).ifPresent(text::add);
        OldTools.of(shown.failure()).ifPresent(text::add);
        RaceNotice.of(failure.test().spoken(), failure.first().races()).ifPresent(text::add);
        failure.leftovers().ifPresent(left -> text.add("left behind:\n" + left));
        failure.again().reduction().map(Needs::of).ifPresent(text::add);
        failure.smaller().flatMap(run -> WhoWaits.inVain(run.recording())).ifPresent(text::add);
        WhoWaits.of(failure.told()).ifPresent(text::add);
        if (!shown.events().isEmpty()) {
            text.add(story(failure));
        }
        text.add("fingerprint: " + fingerprint);
        text.add("knobs: " + knobs.spoken());
        failure.others().forEach(other -> text.add(also(other)));
        return text.toString();
    }

    private String story(Failure failure) {
        var again = failure.again();
        var all = knobs.text(Knob.EVENTS).map(file -> "all are in " + file).orElse("detsim.events=FILE writes all");
        if (failure.isDeterministic() && again.run().isPresent()) {
            return failure.smaller()
                    .map(run -> Story.of(run.recording(), Story.LESS, "detsim.planTo=FILE writes its plan"))
                    .orElseGet(() -> Story.of(failure.shown().recording(), "", all));
        }
        return again.third().map(run -> Story.of(run.recording(), Story.THIRD, all))
                .orElseGet(() -> Story.ofFirst(failure.first().recording()));
    }

    private static String headline(Failure failure) {
        return "seed %d %s: %s".formatted(failure.shown().seed(), Failure.verb(failure.first()),
                Failure.headline(failure.shown()));
    }

    private String reproduce(Failure failure) {
        var command = "reproduce: " + command(failure);
        return script(failure).map(script -> command + "\n" + SOONER + Shell.word(script)).orElse(command);
    }

    private String command(Failure failure) {
        return ReproduceCommand.of(tool, failure.test(), failure.first().seed(), knobs, more(failure));
    }

    private Optional<String> script(Failure failure) {
        var seed = failure.first().seed();
        return replays.leave(failure.test(), seed, replayed(seed, failure)).map(Path::toString);
    }

    /** The report of a replay names the same command. */
    private List<String> replayed(long seed, Failure failure) {
        var command = knobs.text(Knob.COMMAND).map(text -> new Setting(Knob.COMMAND, text, Knob.COMMAND.key()));
        return Stream.concat(command.stream(), ReproduceCommand.settings(seed, knobs, more(failure)).stream())
                .map(Setting::toString).toList();
    }

    /** What the seed alone does not say. One that ends its JVM needs one to end. */
    private List<Setting> more(Failure failure) {
        var more = new ArrayList<Setting>();
        if (failure.isLost()) {
            more.add(new Setting(Knob.FORKS, "1", Knob.FORKS.key()));
        }
        if (failure.test().isOrdinary() && knobs.text(Knob.ALL).isEmpty()) {
            more.add(new Setting(Knob.ALL, "true", Knob.ALL.key()));
        }
        failure.date().filter(_ -> knobs.text(Knob.PLAN).isEmpty())
                .ifPresent(date -> more.add(new Setting(Knob.DATE, date.toString(), Knob.DATE.key())));
        return more;
    }

    private static String also(RunResult other) {
        return "also %s: seed %d: %s".formatted(LostSeed.is(other) ? "lost" : "failed", other.seed(),
                Failure.headline(other));
    }

    private static Optional<String> differentRun(Failure failure) {
        return failure.again().run().filter(_ -> !failure.isDeterministic())
                .map(run -> different(failure.first(), run, failure.again()));
    }

    private static Optional<String> sameRun(Failure failure) {
        var again = failure.again();
        if (again.run().isEmpty()) {
            return again.remark().map(NOT_RUN_AGAIN::formatted);
        }
        return again.run().filter(_ -> failure.isDeterministic()).map(run -> "run again%s: %s".formatted(
                again.remark().map(remark -> " in this JVM, since " + remark).orElse(""), same(failure, run)));
    }

    private static String same(Failure failure, RunResult again) {
        if (failure.isLost()) {
            return "its JVM ended again: " + Failure.headline(again);
        }
        var text = "hash %s, the same".formatted(Figures.hash(again.hash()));
        return Failure.headline(failure.first()).equals(Failure.headline(again)) ? text
                : text + ", but the first run said: " + Failure.headline(failure.first());
    }

    private static String different(RunResult first, RunResult run, Again again) {
        var where = again.remark().map(remark -> " in this JVM, since " + remark).orElse(" in a fresh JVM");
        return DIFFERENT.formatted(first.seed(), where, course(first), course(run))
                + "\n" + Parting.of(again.divergence(), first, run);
    }

    /** When and how a run ended. */
    static String course(RunResult run) {
        return (LostSeed.is(run) ? "" : when(run) + ": ") + Failure.headline(run);
    }

    private static String when(RunResult run) {
        return "%s simulated, step %s, hash %s".formatted(
                Figures.instant(run.nanos()), Figures.count(run.steps()), Figures.hash(run.hash()));
    }
}
