package dev.detsim.runner.run;

import dev.detsim.ErrorHandlingError;
import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Baseline;
import dev.detsim.runner.finding.BaselineEntry;
import dev.detsim.runner.finding.EntryId;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.FailurePart;
import dev.detsim.runner.finding.FailureProfile;
import dev.detsim.runner.finding.KnownFailure;
import dev.detsim.runner.finding.Need;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.finding.Triggers;
import dev.detsim.runner.sweep.DataRaceError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * Classifies runs. It holds all the rules by which a failure does not count:
 *
 * <ul>
 * <li>The baseline excuses it, and every exception that it suppresses, under the {@linkplain EntryId conditions} that it has needed.
 * <li>It is the refusal of a call that the test {@linkplain RefusalExperiment needs}, or comes after one in the same run and may be its consequence.
 * <li>{@linkplain Controls Experiments} show that a limit of the simulation or an upgrade causes it. That counts as a refusal.
 * <li>It is the error with which a budget has {@linkplain Overruns cut off} the run.
 * <li>It belongs to a test that is not selected, and that ran only because a saved plan needs it.
 * </ul>
 *
 * <p>None of them lets a run pass after a failure of the agent.
 *
 * @param selection the subject that the build has asked for
 */
public record Triage(Subject selection, Baseline baseline, FailureIdentity identity) {
    /** Classifies a run of a subject. */
    public RunOutcome classify(Subject subject, RunOptions options, RunResult run, Controls controls,
            Triggers triggers) {
        return new Run(this, subject, options, run, controls, triggers).outcome();
    }

    /** Returns the rules for repeating a failing run. Its triggers are unknown then, so no entry for one of its failures applies. */
    Triage repeating(Occurrence failed) {
        return new Triage(selection, baseline.without(entry -> failed.missing().stream()
                .anyMatch(part -> entry.id().filter(id -> id.failure().equals(part.id().failure())).isPresent())),
                identity);
    }

    /** Returns whether the baseline knows a bug in error handling. */
    public boolean excuses(HandlingBug bug) {
        var error = new ErrorHandlingError(bug);
        return identity.parts("", TestRecord.WHOLE, error, Symptoms.NONE).stream()
                .noneMatch(part -> excusing(error, part).isEmpty());
    }

    private List<BaselineEntry> excusing(Throwable thrown, FailurePart part) {
        return baseline.entriesFor(part.entry().test()).stream().filter(entry -> entry.excuses(thrown, part)).toList();
    }

    /** More runs like these would end their JVMs, wait for the watchdog or leave threads behind. A failure of the agent hides the run's own. */
    private static boolean canBeExcused(RunResult run) {
        return !Sweep.isHarmful(run) && !hasAgentFailed(run);
    }

    private static boolean hasAgentFailed(RunResult run) {
        return run.status() == RunStatus.AGENT_FAILED;
    }

    /** Returns the identifiers of all that has failed in a run, as if it needed nothing. */
    Set<EntryId> failuresIn(RunResult run) {
        var thrown = new HashMap<String, List<Throwable>>();
        run.tests().forEach((id, test) -> thrown.put(id, test.failure().stream().toList()));
        thrown.put(TestRecord.WHOLE,
                Stream.concat(run.failure().stream(), UnknownBugs.of(run).stream().map(UnknownBugs::errorOf)).toList());
        return thrown.entrySet().stream().flatMap(test -> test.getValue().stream()
                .flatMap(own -> identity.parts("", test.getKey(), own, run.of(test.getKey()).recording().symptoms())
                        .stream()))
                .map(FailurePart::id).collect(Collectors.toSet());
    }

    /** The classification of one run. */
    private static final class Run {
        private final Triage rules;
        private final Subject subject;
        private final RunOptions options;
        private final RunResult raw;
        private final Optional<String> cutOff;
        private final Controls controls;
        private final Triggers triggers;
        private final List<FailurePart> missing = new ArrayList<>();
        private final Map<String, Throwable> failures = new LinkedHashMap<>();
        private final Set<KnownFailure> known = new LinkedHashSet<>();
        private final Map<String, String> refused = new LinkedHashMap<>();
        private final Set<String> ignored = new HashSet<>();
        private @Nullable Function<EntryId, List<List<Need>>> causes;
        private boolean hasForgiven;

        Run(Triage rules, Subject subject, RunOptions options, RunResult raw, Controls controls, Triggers triggers) {
            this.options = options;
            this.triggers = triggers;
            this.rules = rules;
            this.subject = subject;
            this.raw = Overruns.withoutVerdict(raw);
            cutOff = Overruns.busiestThread(raw);
            this.controls = controls;
        }

        RunOutcome outcome() {
            if (!raw.tests().isEmpty() && !subject.equals(rules.selection)) {
                raw.tests().keySet().stream().filter(id -> !rules.selection.includes(id)).forEach(ignored::add);
            }
            var tests = new LinkedHashMap<>(raw.tests());
            tests.replaceAll((id, test) -> new RunResult.Verdict(test.failure().map(thrown -> counted(id, thrown)),
                    test.about(), test.moment()));
            var whole =
                    raw.failure().filter(thrown -> !isOfTest(thrown)).map(thrown -> counted(TestRecord.WHOLE, thrown));
            if (hasAgentFailed(raw) && failures.isEmpty()) {
                raw.failure().ifPresent(thrown -> failures.put(TestRecord.WHOLE, thrown));
            }
            var recording = known.isEmpty() ? raw.recording() : withUnknownBugs();
            if (options.races().mode() == RaceRules.Mode.FAIL && !raw.races().isEmpty() && failures.isEmpty()) {
                var _ = excused(TestRecord.WHOLE, DataRaceError.of(raw.races()));
            }
            if (!refused.isEmpty() && refused.keySet().stream().noneMatch(rules.selection::includes)
                    && !subject.equals(rules.selection)
                    && rules.selection.hasOnly(test -> tests.containsKey(test) && !ignored.contains(test))) {
                refused.clear(); // The selected tests have ended without it.
            }
            var failure =
                    Optional.ofNullable(failures.get(TestRecord.WHOLE)).or(() -> failures.values().stream().findFirst())
                            .or(() -> whole.filter(_ -> tests.isEmpty()));
            if (raw.tainted() && failures.isEmpty() && refused.isEmpty()) {
                failures.put(TestRecord.WHOLE, new AssertionError("the test left a thread that could not be stopped"));
            }
            var run = raw.withVerdicts(failure, tests).withRecording(recording);
            return new RunOutcome(kind(), run, failures, known, missing, refused, ignored,
                    hasForgiven || !known.isEmpty(),
                    cutOff);
        }

        /** A known failure excuses no other bug of its run. The world fails only once, so a later likely bug gets its error here. */
        private Recording withUnknownBugs() {
            var bugs = UnknownBugs.of(raw);
            var failing = options.plan().settings().get(PlanSettings.Option.SYMPTOMS).flatMap(SymptomRules::parse);
            for (var bug : bugs) {
                if (failures.isEmpty() && refused.isEmpty() && failing.filter(own -> own.counts(bug)).isPresent()) {
                    var _ = excused(TestRecord.WHOLE, UnknownBugs.errorOf(bug));
                }
            }
            return raw.recording()
                    .showing(raw.recording().symptoms().withLikelyBugs(failing.isPresent() ? List.of() : bugs));
        }

        private boolean isOfTest(Throwable thrown) {
            return raw.tests().values().stream().flatMap(test -> test.failure().stream())
                    .anyMatch(own -> own == thrown || rules.identity.areSame(own, thrown));
        }

        /** Returns the exception itself if it counts, and otherwise an abort with the reason. */
        private Throwable counted(String id, Throwable thrown) {
            if (thrown instanceof TestAbortedException) {
                return thrown;
            }
            Refusals.reason(subject, thrown).filter(_ -> !isWhileFailing(id, thrown)).or(() -> causeOf(id, thrown))
                    .ifPresent(reason -> refused.put(refusedTest(id), reason));
            hasForgiven |= !refused.isEmpty() || ignored.contains(id);
            if (!refused.isEmpty()) {
                ignored.add(id);
                return new TestAbortedException(refused.values().iterator().next());
            }
            return ignored.contains(id) ? new TestAbortedException(name(id) + " fails, but is not selected")
                    : excused(id, thrown);
        }

        /** The tests after a refusal run again. Only those that an upgrade breaks are examined now, because they can share their plain JVMs. */
        private Optional<String> causeOf(String id, Throwable thrown) {
            if (ignored.contains(id) || hasAgentFailed(raw) || thrown instanceof EscapeError) {
                return Optional.empty();
            }
            return Optional.of(id).filter(_ -> refused.isEmpty()).flatMap(test -> controls.limitBehind(raw, test))
                    .or(() -> controls.upgradeBehind(raw, id));
        }

        /** A test that has failed keeps that failure, so the refusal of its teardown is only the run's. */
        private String refusedTest(String id) {
            return id.equals(TestRecord.WHOLE) ? raw.tests().keySet().stream().reduce(id, (_, last) -> last) : id;
        }

        private boolean isWhileFailing(String id, Throwable thrown) {
            return thrown instanceof EscapeError refusal && !id.equals(TestRecord.WHOLE) && !ignored.contains(id)
                    && controls.wasFailing(options, id, refusal);
        }

        private Throwable excused(String id, Throwable thrown) {
            var parts = canBeExcused(raw) && rules.baseline.isGiven() ? partsOf(id, thrown) : List.<FailurePart>of();
            var excused = new LinkedHashMap<BaselineEntry, List<FailurePart>>();
            int before = missing.size();
            for (var part : parts) {
                var entries = rules.excusing(thrown, part);
                entries.forEach(entry -> excused.computeIfAbsent(entry, _ -> new ArrayList<>()).add(part));
                if (entries.isEmpty()) {
                    missing.add(part);
                }
            }
            excused.forEach((entry, own) -> known.add(KnownFailure.of(entry, id, own)));
            if (!parts.isEmpty() && missing.size() == before) {
                return new TestAbortedException("a known failure from detsim.baseline: " + StatedFailure.of(thrown));
            }
            failures.put(id, thrown);
            return thrown;
        }

        /** Adds what each part has needed. A data race and a bug in error handling are the same in any run. */
        private List<FailurePart> partsOf(String id, Throwable thrown) {
            var parts = rules.identity.parts(name(id), id, thrown, raw.of(id).recording().symptoms());
            return thrown instanceof DataRaceError || thrown instanceof ErrorHandlingError ? parts
                    : parts.stream().flatMap(part -> byCause(id, part).stream()).toList();
        }

        /** Returns one copy of a part for each of its causes, so that the entry for one does not excuse another in the same run. */
        private List<FailurePart> byCause(String id, FailurePart part) {
            if (controls.undisturbedFailures(raw.seed()).contains(part.id())) {
                return List.of(needing(part, List.of(followsOtherTests() ? Need.ORDER : Need.UNDISTURBED)));
            } else if (!triggers.placed().isEmpty()
                    && rules.identity.profile(raw.of(id)).basis() == FailureProfile.Basis.TRIGGER) {
                return List.of(part.after(triggers, raw.of(id)));
            }
            // A saved case takes the conditions of the entry that its search has printed.
            var saved = acceptedIds(part).filter(own -> triggers.areLost() && own.isPlaced()).findFirst();
            return saved.map(own -> List.of(part.as(own))).orElseGet(() -> byExperiment(part));
        }

        /** A saved plan names the earlier tests itself. */
        private boolean followsOtherTests() {
            return !subject.before().isEmpty() || options.plan().settings().get(PlanSettings.Option.AFTER).isPresent();
        }

        /** Without control runs, any entry for the failure applies. Such a run is classified again when its test has its turn. */
        private List<FailurePart> byExperiment(FailurePart part) {
            if (causes == null) {
                causes = controls.causesIn(options);
            }
            var found = causes.apply(part.id());
            return found.isEmpty() ? List.of(acceptedIds(part).findFirst().map(part::as).orElse(part))
                    : found.stream().map(needs -> needing(part, needs)).toList();
        }

        private static FailurePart needing(FailurePart part, List<Need> needs) {
            return part.as(part.id().needing(needs));
        }

        private Stream<EntryId> acceptedIds(FailurePart part) {
            return rules.baseline.entriesFor(part.entry().test()).stream().flatMap(entry -> entry.id().stream())
                    .filter(id -> id.failure().equals(part.id().failure()));
        }

        private String name(String id) {
            return subject.nameOf(id, Optional.ofNullable(raw.tests().get(id)).map(RunResult.Verdict::about));
        }

        private RunOutcome.Kind kind() {
            if (!failures.isEmpty()) {
                return RunOutcome.Kind.FAILED;
            } else if (cutOff.isPresent()) {
                return RunOutcome.Kind.CUT_OFF;
            } else if (!refused.isEmpty()) {
                return RunOutcome.Kind.REFUSED;
            } else if (!known.isEmpty()) {
                return RunOutcome.Kind.KNOWN;
            }
            boolean hasPassed = raw.tests().isEmpty() ? raw.passed()
                    : raw.tests().entrySet().stream().anyMatch(test -> test.getValue().failure().isEmpty()
                            && subject.qualified(test.getKey(), test.getValue().about()).isPresent());
            return hasPassed ? RunOutcome.Kind.PASSED : RunOutcome.Kind.ABORTED;
        }
    }
}
