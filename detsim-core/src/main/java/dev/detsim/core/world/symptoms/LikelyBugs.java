package dev.detsim.core.world.symptoms;

import dev.detsim.SymptomError;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.symptom.LikelyBug;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.SymptomRules;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the symptoms that look like bugs, and fails the run for the first one if its plan asks for that. */
final class LikelyBugs {
    private static final int MOST = 50;

    private final Optional<SymptomRules> failing;
    private final Map<String, LikelyBug> found = new LinkedHashMap<>();
    /** The exceptions that the test allows to end a thread, by the names of their classes. */
    private final Set<String> allowed = new TreeSet<>();
    private @Nullable SymptomError pending;
    private @Nullable SymptomError deferred;

    LikelyBugs(PlanSettings settings) {
        failing = settings.get(PlanSettings.Option.SYMPTOMS).flatMap(SymptomRules::parse);
    }

    void allow(Class<?> exception) {
        allowed.add(exception.getName());
    }

    /**
     * Adds a symptom if its exception is a programming error. Tests often throw one on purpose, so on the test's own node only an accidental one counts.
     *
     * @param action   what the node has done, such as {@code has logged}
     * @param original the exception, or null if only its text is known
     */
    void addIfProgrammingError(Symptom symptom, String action, boolean isOfTest, @Nullable Throwable original) {
        symptom.thrown()
                .filter(thrown -> ExceptionSummary.isProgrammingError(thrown.type()) && !allowed.contains(thrown.type())
                        && (!isOfTest || Exceptions.isAccidental(thrown, original)))
                .ifPresent(thrown -> add(
                        new LikelyBug(thrown.method().isEmpty() ? thrown.form() : thrown.type() + " " + thrown.method(),
                                "node [" + symptom.first().node() + "] " + action + " a programming error",
                                symptom.thrown(), symptom.first(),
                                Stream.of(thrown.method(), thrown.type()).filter(name -> !name.isEmpty()).toList()),
                        original));
    }

    void add(LikelyBug bug, @Nullable Throwable cause) {
        if (found.size() < MOST) {
            found.putIfAbsent(bug.form(), bug);
        }
        if (failing.filter(rules -> rules.counts(bug)).isPresent()) {
            fail(bug.text(), bug.thrown(), cause);
        }
    }

    /** Makes a failure due, unless one is. */
    void fail(String message, Optional<ExceptionSummary> thrown, @Nullable Throwable cause) {
        if (pending == null) {
            pending = new SymptomError(message, cause == null ? null : Exceptions.decisive(cause));
            pending.setStackTrace(cause != null ? Exceptions.decisive(cause).getStackTrace()
                    : thrown.flatMap(ExceptionSummary::frame).stream().toArray(StackTraceElement[]::new));
        }
    }

    /** Keeps the failure that is due for the end of the run. */
    void defer() {
        deferred = deferred == null ? pending : deferred;
        pending = null;
    }

    /** Makes that failure due again. */
    void resume() {
        pending = deferred == null ? pending : deferred;
    }

    /** Returns and forgets the failure that is due, or null. */
    @Nullable
    SymptomError takeFailure() {
        SymptomError due = pending;
        pending = null;
        return due;
    }

    List<LikelyBug> all() {
        return found.values().stream().sorted(Comparator.comparingLong(bug -> bug.origin().step())).toList();
    }
}
