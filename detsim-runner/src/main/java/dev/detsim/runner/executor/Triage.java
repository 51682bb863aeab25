package dev.detsim.runner.executor;

import dev.detsim.ErrorHandlingError;
import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.baseline.Baseline;
import dev.detsim.runner.baseline.BaselineEntry;
import dev.detsim.runner.field.FailurePaths;
import dev.detsim.runner.identity.FailureIdentity;
import dev.detsim.runner.identity.FailurePart;
import dev.detsim.runner.identity.HandlingFailures;
import dev.detsim.runner.sweep.DataRaceError;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.Sweep;
import dev.detsim.runner.verdict.Finding;
import dev.detsim.runner.verdict.KnownFailure;
import dev.detsim.runner.verdict.TestRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.opentest4j.TestAbortedException;

/**
 * Classifies runs. It holds all the rules by which a failure does not count:
 *
 * <ul>
 * <li>The baseline excuses it, and every exception that it suppresses.
 * <li>It is a refusal, or comes after one in the same run and may be its consequence.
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
    public RunOutcome classify(Subject subject, RunOptions options, RunResult run, Controls controls) {
        return new Run(this, subject, run, controls).outcome(options);
    }

    /** Returns the parts of a test's failure that the baseline does not excuse; none if no entry can excuse it. */
    public List<FailurePart> missingParts(Finding finding, String test) {
        var thrown = finding.failureOf(test);
        var name = HandlingFailures.ownerOf(thrown, finding.nameOf(test));
        return !canBeExcused(finding.run()) ? List.of()
                : identity.parts(name, test, thrown, finding.symptomsOf(test)).stream()
                        .filter(part -> excusing(name, thrown, part).isEmpty()).toList();
    }

    /** Returns whether the baseline knows a bug in error handling. */
    public boolean excuses(HandlingBug bug) {
        var error = new ErrorHandlingError(bug.message(), bug.place());
        String owner = HandlingFailures.ownerOf(error, "");
        return identity.parts(owner, TestRecord.WHOLE, error, Symptoms.NONE).stream()
                .noneMatch(part -> excusing(owner, error, part).isEmpty());
    }

    /** Returns the entries that would excuse those parts. */
    public List<BaselineEntry> missingEntries(Finding finding, String test) {
        return missingParts(finding, test).stream().map(FailurePart::entry).toList();
    }

    private List<BaselineEntry> excusing(String test, Throwable thrown, FailurePart part) {
        return baseline.entriesFor(test).stream().filter(entry -> FailureIdentity.excuses(entry, thrown, part))
                .toList();
    }

    /** More runs like these would end their JVMs, wait for the watchdog or leave threads behind. A failure of the agent hides the run's own. */
    private static boolean canBeExcused(RunResult run) {
        return !Sweep.isHarmful(run) && !hasAgentFailed(run);
    }

    private static boolean hasAgentFailed(RunResult run) {
        return run.counters().containsKey(CounterNames.AGENT_FAILED);
    }

    /** The classification of one run. */
    private static final class Run {
        private final Triage rules;
        private final Subject subject;
        private final RunResult raw;
        private final Optional<String> cutOff;
        private final Controls controls;
        private final Map<String, Throwable> failures = new LinkedHashMap<>();
        private final Set<KnownFailure> known = new LinkedHashSet<>();
        private final Map<String, String> refused = new LinkedHashMap<>();
        private final Set<String> ignored = new HashSet<>();
        private boolean hasForgiven;

        Run(Triage rules, Subject subject, RunResult raw, Controls controls) {
            this.rules = rules;
            this.subject = subject;
            this.raw = Overruns.withoutVerdict(raw);
            cutOff = Overruns.busiestThread(raw);
            this.controls = controls;
        }

        RunOutcome outcome(RunOptions options) {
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
            var recording = known.isEmpty() ? raw.recording() : withUnknownBugs(options);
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
            var run = new RunResult(raw.seed(), failure, raw.steps(), raw.nanos(), raw.hash(), recording,
                    raw.counters(),
                    raw.leftovers(), raw.races(), tests, raw.missingServers());
            return new RunOutcome(kind(), run, failures, known, refused, ignored, hasForgiven || !known.isEmpty(),
                    cutOff);
        }

        /** A known failure excuses no other bug of its run. The world fails only once, so a later likely bug gets its error here. */
        private Recording withUnknownBugs(RunOptions options) {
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

        /** A test that makes a refused call only to report its failure has failed. Its plain run would most likely hide that. */
        private boolean isWhileFailing(String id, Throwable thrown) {
            return thrown instanceof EscapeError && !id.equals(TestRecord.WHOLE)
                    && FailurePaths.leadsToFailure(subject.type().getClassLoader(), thrown.getStackTrace())
                    && controls.canPass(id);
        }

        private Throwable excused(String id, Throwable thrown) {
            String name = HandlingFailures.ownerOf(thrown, name(id));
            boolean isKnown = canBeExcused(raw) && !rules.baseline.entriesFor(name).isEmpty();
            var excused = new LinkedHashMap<BaselineEntry, List<FailurePart>>();
            for (var part : isKnown ? rules.identity.parts(name, id, thrown, raw.of(id).recording().symptoms())
                    : List.<FailurePart>of()) {
                var entries = rules.excusing(name, thrown, part);
                entries.forEach(entry -> excused.computeIfAbsent(entry, _ -> new ArrayList<>()).add(part));
                isKnown &= !entries.isEmpty();
            }
            excused.forEach((entry, parts) -> known.add(knownFailure(entry, id, parts)));
            if (isKnown) {
                return new TestAbortedException("a known failure from detsim.baseline: " + StatedFailure.of(thrown));
            }
            failures.put(id, thrown);
            return thrown;
        }

        private static KnownFailure knownFailure(BaselineEntry entry, String test, List<FailurePart> parts) {
            var broad = parts.stream().filter(part -> !entry.id().equals(part.entry().id())).toList();
            return new KnownFailure(entry.toString(), test, parts.stream().map(FailurePart::id).distinct().toList(),
                    !broad.isEmpty(),
                    broad.stream().filter(_ -> entry.id().isPresent()).map(part -> part.entry().toString()).toList(),
                    parts.stream().filter(part -> !part.isShownBy(entry)).map(FailurePart::message).distinct()
                            .toList());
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
