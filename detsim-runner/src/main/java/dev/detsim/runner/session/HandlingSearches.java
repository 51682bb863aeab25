package dev.detsim.runner.session;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Bug;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Finding;
import dev.detsim.runner.finding.Findings;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.launch.GradleWorker;
import dev.detsim.runner.jvm.launch.Interrupts;
import dev.detsim.runner.output.FailureReport;
import dev.detsim.runner.plan.CaseFiles;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.plan.SweepPlan;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.RunContext;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.TimeShare;
import dev.detsim.runner.search.Search;
import dev.detsim.runner.search.SearchLoop;
import dev.detsim.runner.search.exhaustive.HandlingReplay;
import dev.detsim.runner.search.exhaustive.HandlingResults;
import dev.detsim.runner.search.exhaustive.HandlingSearch;
import dev.detsim.runner.search.exhaustive.HandlingSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The searches of error handling in one test run. One search spans all plain tests. It runs after the seeds of the classes in which a survey has
 * listed calls, and before their verdicts. Any other subject gets a search of its own.
 * A later subject reports a bug again only if it shows it to be worse.
 */
final class HandlingSearches {
    private final SubjectRunner runner;
    /** The coverage of the search that has had the tests of each class. */
    private final Map<Class<?>, Coverage> ofClasses = new HashMap<>();
    /** The findings that wait for the session of their class. */
    private final Map<Class<?>, List<HandlingReplay.Case>> waiting = new HashMap<>();
    /** The findings that some subject reports. Those that the baseline excuses are not among them, so they hide no other. */
    private final Findings reported = new Findings();
    /** The error that has ended the search of the plain tests. Each class fails with it. */
    private Optional<RuntimeException> error = Optional.empty();

    private boolean isPending;

    HandlingSearches(SubjectRunner runner) {
        this.runner = runner;
    }

    /** Notes that the search of the plain tests will follow some of their sessions. */
    void postpone() {
        isPending = true;
    }

    /** Returns whether that search has yet to run. */
    boolean isPending() {
        return isPending;
    }

    /** Searches with the plain tests of a build. */
    void searchAll(List<Subject> subjects, Defaults defaults, Deadline deadline, BooleanSupplier isCanceled) {
        try (var _ = Interrupts.suspend(); var _ = runner.status(() -> "error handling: the search is running")) {
            var setup = runner.setUp(subjects.getFirst(), defaults);
            Worlds.stopTracingAccesses();
            if (!runner.survey().hasRun()) {
                runner.resources().results().started(subjects.getFirst()); // A JVM that dies from now on leaves an unfinished report.
                runner.print(
                        "detsim: error handling: running each test once, to list the file and socket calls of the main code");
            }
            var context = new RunContext(new TestRecord(subjects.getFirst(), false), setup.triage(),
                    runner.resources().jvms(),
                    new LiveLog(setup, List.of(), () -> {}), isCanceled, new HashSet<>(),
                    TimeShare.ofAll(deadline));
            Coverage coverage = search(subjects, setup, context, () -> deadline);
            subjects.forEach(subject -> ofClasses.put(subject.type(), coverage));
        } catch (RuntimeException e) {
            error = Optional.of(e);
        } finally {
            isPending = false;
        }
    }

    /** Returns the search of a subject. */
    Search searchOf(Setup setup) {
        Subject subject = setup.trial().subject();
        return new HandlingReplay(runs -> {
            if (error.isPresent()) {
                throw error.get();
            } else if (isPending) { // The class has no call that could get an error.
                return new HandlingReplay.Share(runs.coverage(), List.of());
            }
            Coverage coverage = Optional.ofNullable(ofClasses.get(subject.type())).filter(_ -> subject.isOrdinary())
                    .orElseGet(() -> search(List.of(subject), setup, runs.context(), runs::deadline));
            if (coverage.status() == StopReason.NOT_RUN && setup.trial().settings().overrides().searches().isEmpty()) {
                throw new IllegalArgumentException(
                        "@Simulation asks to enumerate error handling, but " + coverage.reason().orElse(""));
            }
            return new HandlingReplay.Share(coverage,
                    Objects.requireNonNullElse(waiting.remove(subject.type()), List.of()));
        }, setup.planner());
    }

    private Coverage search(List<Subject> subjects, Setup setup, RunContext context, Supplier<Deadline> deadline) {
        Trial trial = setup.trial();
        var plan = trial.plan();
        // Each case takes a forked JVM for itself, because it may belong to another class.
        var workers = new SweepPlan(plan.seeds(), plan.each(), plan.dates(),
                trial.settings().execution().forks().orElse(plan.parallel()), plan.failures());
        var loop = new SearchLoop(Check.ERROR_HANDLING,
                runs -> new HandlingSearch(runs, subjects, setup::trialOf, new Reporter(subjects, setup),
                        runner.survey()::listingOf),
                setup.searchFiles(subjects));
        try (var runs = new Runs(context, trial.with(workers), loop.check(), deadline)) {
            return loop.run(runs);
        }
    }

    /** Prints the findings of one search, and leaves each to the session of its test. */
    private final class Reporter implements HandlingSearch.Listener {
        private final List<Subject> subjects;
        private final Setup setup;
        private final SymptomRules rules;

        Reporter(List<Subject> subjects, Setup setup) {
            this.subjects = subjects;
            this.setup = setup;
            rules = setup.planner().symptoms(setup.trial().settings());
        }

        @Override
        public boolean counts(Bug.Handling bug) {
            return bug.details().isFailure() || bug.asNotice().filter(rules::counts).isPresent();
        }

        @Override
        public boolean isKnown(Bug.Handling bug) {
            return setup.triage().excuses(bug.details());
        }

        /** A search can take long, so a failure is printed at once. */
        @Override
        public void found(Subject test, HandlingResults.Found finding) {
            var bug = finding.bug().details();
            if (!isKnown(finding.bug()) && reported.isNews(finding.bug(), Finding.Level.FAILURE)) {
                runner.summary().addFoundSoFar(finding.bug(), test);
                runner.print(Plain
                        .text("detsim: error handling: %s: %s\nreproduce: %s".formatted(Location.brief(bug.place()),
                                bug.headline(), commandFor(test, finding.plan()))));
            }
        }

        @Override
        public Coverage report(HandlingResults results, Coverage ofRuns) {
            var tests = new LinkedHashMap<HandlingResults.Found, Subject>();
            for (var found : results.worstFirst()) {
                boolean isKnown = isKnown(found.bug());
                if (counts(found.bug()) && (isKnown || reported.claim(found.bug(), found.bug().level(rules)))) {
                    Subject owner = subjects.stream().filter(subject -> subject.id().equals(found.owner())).findFirst()
                            .orElseThrow();
                    Subject test = owner.overlapping(PlanText.parse(found.plan()).test()).orElse(owner);
                    waiting.computeIfAbsent(owner.type(), _ -> new ArrayList<>())
                            .add(new HandlingReplay.Case(test, found));
                    if (!isKnown) {
                        tests.put(found, test);
                    }
                }
            }
            var summary = new HandlingSummary(results, ofRuns, setup.trial(), rules);
            String text = String.join("\n", summary.lines(List.copyOf(tests.keySet()),
                    found -> commandFor(requireNonNull(tests.get(found)), found.plan())));
            runner.print(text);
            GradleWorker.show(text);
            return summary.coverage();
        }

        @Override
        public String commandFor(Subject test, String plan) {
            Trial usual = setup.trial();
            Trial own = setup.trialOf(test);
            Trial replay = setup.planner().of(test).trial(usual.settings().replaying(new CaseFiles(own).named(plan)),
                    usual.around());
            var run = new RunResult(PlanText.parse(plan).seed(), Optional.empty(), 1, 0, 0, Recording.NONE,
                    new TreeMap<>(),
                    List.of(), Map.of());
            return FailureReport.of(replay).commandWithAdvice(Failure.of(replay, run, List.of()));
        }
    }
}
