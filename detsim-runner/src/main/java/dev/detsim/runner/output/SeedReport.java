package dev.detsim.runner.output;

import dev.detsim.Race;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.NotWritten;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.shrink.NeededFault;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Frames;
import dev.detsim.runner.jvm.RemoteThrowable;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * A failing seed, as the file of {@code detsim.report} has it: its components are the members there, and the schema says what they mean.
 *
 * @param seed       the seed
 * @param headline   what failed it, in one line
 * @param command    what brings the failure back, as it is typed in the root of the build
 * @param script     what does the same without the build tool
 * @param reproduced whether it was the same run when it was run again; empty if it was not
 * @param remark     why it was not run again, or not in another JVM
 * @param cause      the exception that failed it; empty if it was none
 * @param seconds    virtual time at which it failed
 * @param step       the step at which it failed
 * @param hash       the hash of the run
 * @param date       when its world has begun, if the program has seen the date
 * @param takes      what the failure takes, if that was looked for
 * @param waiting    who waits at the end, where and for whom, if that could matter
 * @param races      the data races of this run, if it looked for them
 * @param events     what happened
 * @param steps      the same in plain words
 * @param report     the report for people
 * @param classification the class of the failure, if it was analyzed
 * @param check      the check that found it
 * @param ids        the identifiers of its baseline entries
 * @param plan       the plan of the run, unless its seed and the options repeat it
 * @param decisiveMoments the racing accesses, the window of a fault, the stall and the recovery, if any is known
 * @param keep       the command that adds its shrunk plan to the corpus
 */
public record SeedReport(long seed, String headline, String command, Optional<String> script,
        Optional<Boolean> reproduced, Optional<String> remark, Optional<Cause> cause, BigDecimal seconds, long step,
        String hash,
        Optional<String> date, Optional<Needs> takes, List<String> waiting, List<Race> races, List<Event> events,
        List<String> steps, Optional<String> report, Optional<String> classification, Check check, List<String> ids,
        Optional<String> plan, Optional<MomentsReport> decisiveMoments, Optional<String> keep) {
    private static final int NANO_DIGITS = 9;

    /**
     * An exception.
     *
     * @param exception the name of its class
     * @param message   its message
     * @param at        the innermost frames of the user's code
     * @param cause     the cause that it names
     */
    public record Cause(String exception, String message, List<String> at, Optional<Cause> cause) {
        private static final int DEEPEST = 4;

        static Optional<Cause> of(Optional<Throwable> thrown) {
            return thrown.map(one -> of(one, 1));
        }

        private static Cause of(Throwable thrown, int depth) {
            var type = thrown instanceof RemoteThrowable remote ? remote.type() : thrown.getClass().getName();
            var text = Plain.text(thrown.toString());
            return new Cause(type, text.startsWith(type) ? text.substring(type.length()).replaceFirst("^: ", "") : text,
                    Frames.innermost(thrown), Optional.ofNullable(thrown.getCause()).filter(_ -> depth < DEEPEST)
                            .map(cause -> of(cause, depth + 1)));
        }
    }

    /**
     * What a failure takes.
     *
     * @param of      how many faults and hold-ups the run had
     * @param needed  with how many of them it still fails
     * @param switches how many switches of threads it takes besides
     * @param operations the names of the operations of the workload that are left, if they have any
     * @param minimal whether fewer of them do not bring it about
     * @param faults  the faults among them, as the plan of a run lists them
     * @param holdUps the hold-ups among them, and the switches
     * @param plan    the plan of the run with these alone, for {@code detsim.plan}
     */
    public record Needs(int of, int needed, int switches, List<String> operations, boolean minimal, List<String> faults,
            List<Event> holdUps,
            String plan) {
        static Needs of(Reduction less) {
            return new Needs(less.all(), less.needed(), less.switches(), less.operations(), less.isDone(),
                    less.faults().stream().map(NeededFault::planText).toList(),
                    Event.of(less.holdUps()),
                    less.plan());
        }
    }

    /**
     * Something that happened in a run.
     *
     * @param seconds virtual time
     * @param step    the step
     * @param node    where; empty for the world itself
     * @param thread  the thread; empty if it was none
     * @param kind    what it is about, as in files of events
     * @param what    what happened
     * @param payload the same as a typed value
     */
    public record Event(BigDecimal seconds, long step, String node, String thread, String kind, String what,
            @NotWritten Payload payload) {
        static List<Event> of(List<TraceEvent> events) {
            return events.stream().map(event -> new Event(SeedReport.seconds(event.nanos()), event.step(), event.node(),
                    event.thread(), event.kind().name(), Plain.line(Plain.text(event.detail())), event.payload()))
                    .toList();
        }
    }

    /** Nanoseconds as seconds. */
    static BigDecimal seconds(long nanos) {
        return BigDecimal.valueOf(nanos, NANO_DIGITS);
    }

    /** A failure with all that is known of it. */
    static SeedReport of(Explanation explanation, String command, Optional<String> script, String report) {
        var shown = explanation.shown();
        var replay = explanation.replay();
        var story = new Story(explanation);
        return new SeedReport(explanation.first().seed(), Plain.text(Failure.headline(shown)), command, script,
                replay.run().map(_ -> explanation.isDeterministic()), replay.remark(), Cause.of(shown.failure()),
                seconds(shown.nanos()), shown.steps(), Figures.hash(shown.hash()),
                explanation.failure().date().map(Object::toString),
                explanation.reduction().map(Needs::of), explanation.told().waiting(), explanation.first().races(),
                Event.of(story.events()), Steps.of(explanation, story), Optional.of(Plain.text(report)),
                Optional.of(explanation.diagnosis().orElseGet(Diagnosis.Category.UNKNOWN::alone).text()), Check.SEEDS,
                List.of(), Optional.empty(), story.momentsReport(), explanation.keepCommand());
    }

    /** One of which only the first run is known. */
    static SeedReport brief(Failure failure, String command, Optional<String> report) {
        var run = failure.first();
        return new SeedReport(run.seed(), Plain.text(Failure.headline(run)), command, Optional.empty(),
                Optional.empty(), Optional.empty(), Cause.of(run.failure()), seconds(run.nanos()), run.steps(),
                Figures.hash(run.hash()), failure.date().map(Object::toString), Optional.empty(), List.of(), List.of(),
                List.of(), List.of(), report.map(Plain::text), Optional.empty(), Check.SEEDS, List.of(),
                Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns a copy with what {@code detsim.prove} needs to repeat the failure. */
    public SeedReport foundBy(Check finder, List<String> identifiers, Optional<String> failingPlan) {
        return new SeedReport(seed, headline, command, script, reproduced, remark, cause, seconds, step, hash, date,
                takes, waiting, races,
                events, steps, report, classification, finder, identifiers, failingPlan, decisiveMoments, keep);
    }
}
