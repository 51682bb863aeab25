package dev.detsim.runner.finding;

import dev.detsim.ErrorHandlingError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.CommonCause;
import dev.detsim.runner.sweep.DataRaceError;
import dev.detsim.runner.sweep.FailureKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether two failures of a test class are the same. Each use needs another strength:
 *
 * <ul>
 * <li>Groups, shrinking and classification compare {@linkplain #key keys}, which hold within one build. The key of a run includes why its servers were down.
 * <li>The search by call site forms its findings from {@linkplain #profile profiles}.
 * <li>A plan {@linkplain #matches states} its failure loosely, to survive edits. A wrong match only makes the plan fail a build.
 * <li>A baseline has strict {@linkplain #parts identifiers}, because a wrong match would let a build pass.
 * <li>Different tests share a report if they have the same {@linkplain #causeOf(Throwable) cause}.
 * </ul>
 *
 * <p>This class is thread-safe.
 */
public final class FailureIdentity {
    private static final FailureKey NO_EXCEPTION = new FailureKey("", List.of(), "", Optional.empty());

    private final FailureKeys keys;
    private final CauseKeys causes;
    private final FailureIds ids;

    private FailureIdentity(Class<?> test) {
        keys = new FailureKeys(TestCode.of(test));
        causes = new CauseKeys(TestCode.of(test));
        ids = new FailureIds(test);
    }

    /** Returns the rules for the failures of a subject. */
    public static FailureIdentity of(Subject subject) {
        return new FailureIdentity(subject.type());
    }

    /** Returns the key of an exception from this JVM or another. */
    public FailureKey key(Throwable thrown) {
        return keys.of(thrown);
    }

    /** Returns the key of a run's failure. */
    public FailureKey key(RunResult run) {
        return run.failure().map(thrown -> key(thrown, run.recording().symptoms())).orElse(NO_EXCEPTION);
    }

    /** Returns the key of an exception, together with its causes in the servers. */
    public FailureKey key(Throwable thrown, Symptoms symptoms) {
        var own = key(thrown);
        var servers = List.copyOf(ServerCauses.of(symptoms).keySet());
        return isExplained(thrown, symptoms) ? new FailureKey(own.type(), own.lines(), "", Optional.empty(), servers)
                : new FailureKey(own.type(), own.lines(), own.pattern(), own.cause(), servers);
    }

    /** Returns the facts by which a search sorts and groups a run's failure. */
    public FailureProfile profile(RunResult run) {
        return run.failure().map(thrown -> FailureProfile.of(thrown, run.recording().symptoms(), key(run)))
                .orElseGet(() -> new FailureProfile(FailureProfile.Severity.OTHER, FailureProfile.Basis.FAILURE, "",
                        List.of(), List.of()));
    }

    /** Returns the IDs of the errors that the servers of a run have logged. */
    public static List<String> loggedErrors(RunResult run) {
        return ServerCauses.loggedErrors(run.recording().symptoms()).stream().map(FailureProfile.Cause::id).toList();
    }

    /** If a server is down, it is a matter of chance which of a workload's checks notices that, and what a client has seen last. */
    static boolean isExplained(Throwable thrown, Symptoms symptoms) {
        return !symptoms.causes().isEmpty() && ProgramFrames.isTooFewOperations(thrown);
    }

    /** Returns whether two exceptions are the same failure. */
    public boolean areSame(Throwable one, Throwable other) {
        return key(one).equals(key(other));
    }

    /** Returns whether two runs have the same failure. */
    public boolean areSame(RunResult one, RunResult other) {
        return key(one).equals(key(other));
    }

    /** Does the same for runs with different inputs. A message can quote the input, so other words count if all lines are the same. */
    public boolean areSameForOtherInputs(RunResult one, RunResult other) {
        return areSame(one, other) || (key(one).withoutMessages().equals(key(other).withoutMessages())
                && key(one).servers().equals(key(other).servers()) && allLines(one).equals(allLines(other)));
    }

    private static Set<String> allLines(RunResult run) {
        return run.failure().stream().flatMap(ProgramFrames::withCauses)
                .map(frame -> frame.getClassName() + ":" + frame.getLineNumber()).collect(Collectors.toSet());
    }

    /** Returns whether an exception is the failure that a plan or an entry of the baseline states. */
    public static boolean matches(StatedFailure stated, Throwable thrown) {
        return stated.matches(thrown);
    }

    /** Returns the parts of a failure, which the baseline must all excuse. */
    public List<FailurePart> parts(String testName, String testId, Throwable thrown, Symptoms symptoms) {
        return new FailureParts(ids, BaselineEntry.printable(testName), testId, symptoms).of(thrown);
    }

    /** Returns one symptom for each distinct reason why nodes were out of service at a run's failure. */
    public static List<Symptom> serverCauses(RunResult run) {
        return List.copyOf(ServerCauses.of(run.recording().symptoms()).values());
    }

    /** Returns a bug in error handling with its identity. */
    public Bug.Handling of(HandlingBug bug) {
        return new Bug.Handling(bug, bug.identity() + ids.overloadOf(bug));
    }

    /** Returns the bugs that have failed a test in a run. */
    List<Bug> bugsOf(Occurrence run, String test) {
        var thrown = run.failureOf(test);
        if (thrown instanceof DataRaceError && !run.run().races().isEmpty()) {
            return run.run().races().stream().<Bug>map(Bug.DataRace::new).toList();
        }
        var key = key(thrown, run.symptomsOf(test));
        return List.of(ErrorHandlingError.bugOf(thrown).<Bug>map(this::of).orElseGet(() -> new Bug.Thrown(
                FailureKind.of(thrown) == FailureKind.SYMPTOM ? Bug.Kind.SYMPTOM : Bug.Kind.EXCEPTION, key,
                ProgramFrames.withCauses(thrown).findFirst().map(frame -> Location.original(frame).toString()))));
    }

    /** Returns whether an entry of a test may excuse a failure in a JSON report. Older reports have no identifiers. */
    public static boolean mayExcuse(BaselineEntry entry, String exceptionClass, List<?> identifiers) {
        return entry.id().isPresent() && !identifiers.isEmpty() ? identifiers.contains(entry.id().get().failure())
                : entry.symptom().type().equals(exceptionClass);
    }

    /** Returns the cause of an exception; empty for an assertion or a timeout, which is only a symptom. */
    public Optional<CommonCause> causeOf(Throwable thrown) {
        return causes.ofException(thrown);
    }

    /** Returns the cause of a race condition, given the thread that overtakes and the thread that comes too late. */
    public Optional<CommonCause> causeOf(ThreadStack early, ThreadStack late) {
        return causes.ofRace(early, late);
    }

    /** Returns whether a cause is a race condition. */
    public static boolean isRace(CommonCause cause) {
        return cause.key().startsWith(CauseKeys.RACE);
    }
}
