package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import dev.detsim.runner.common.exchange.CommonCause;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.Diagnosis.Category;
import dev.detsim.runner.explain.shrink.RacingPair;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.plan.Trial;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which failures of a seed have the same cause as an earlier failure, and which work they can therefore skip. */
public final class Grouping {
    private final Trial trial;
    private final ReportedCauses reported;
    private final Set<String> tests;
    private final Set<String> alwaysFailing;
    private final FailureIdentity identity;

    /**
     * Creates the grouping of these tests. Only plain tests in a sweep are grouped, so a {@code reproduce:} command prints a whole report.
     *
     * @param alwaysFailing the tests that ran with several seeds, and failed in the same way in all of them
     */
    public Grouping(Trial trial, ReportedCauses reported, Set<String> tests, Set<String> alwaysFailing) {
        this.trial = trial;
        this.reported = reported;
        this.tests = trial.subject().isOrdinary() && trial.isShrunk() ? tests : Set.of();
        this.alwaysFailing = alwaysFailing;
        identity = FailureIdentity.of(trial.subject());
    }

    /** Returns whether a test may have a common cause. */
    boolean includes(String test) {
        return tests.contains(test);
    }

    /** Returns the cause of an analyzed failure; empty if the evidence is too weak to compare it with others. */
    Optional<CommonCause> causeOf(Explanation explanation, Optional<RacingPair> race) {
        String test = explanation.test();
        var diagnosis = explanation.diagnosis().orElseGet(Category.UNKNOWN::alone);
        var category = diagnosis.category();
        if (!includes(test)) {
            return Optional.empty();
        } else if (race.isPresent()) {
            return race.flatMap(this::causeOf);
        } else if (category == Category.TEST_ORDER) {
            return Optional.of(new CommonCause(diagnosis.text(), "")).filter(_ -> !trial.subject().before().isEmpty());
        }
        return category.needsNoTrigger() || (category == Category.UNKNOWN && alwaysFailing.contains(test))
                ? explanation.first().failure().flatMap(identity::causeOf).map(cause -> classified(cause, category))
                : Optional.empty();
    }

    /** Returns whether another test has the report on a race. */
    boolean isRepeat(String test, Optional<RacingPair> race) {
        return race.flatMap(this::causeOf).flatMap(cause -> earlier(test, cause)).isPresent();
    }

    private Optional<CommonCause> causeOf(RacingPair race) {
        return identity.causeOf(race.first(), race.second());
    }

    /** One exception can need a simulation in one test, and fail on a plain JVM in another. */
    private static CommonCause classified(CommonCause exception, Category category) {
        return new CommonCause(category + " " + exception.key(), exception.text());
    }

    /** Returns the exception of a test that needs no experiments if another test has been analyzed with the same one. */
    private Optional<CommonCause> constantException(String test, RunResult run) {
        return includes(test) && alwaysFailing.contains(test) && sharesReports()
                && trial.subject().orderDependence().isEmpty() ? run.of(test).failure().flatMap(identity::causeOf)
                        : Optional.empty();
    }

    /** Returns the report of another test on this test's constant exception, if a plain JVM puts both tests in the same class. */
    Optional<ReportedCauses.Entry> knownException(FailedTest failed, Experiments experiments) {
        String test = failed.id();
        return constantException(test, failed.run())
                .filter(exception -> Stream.of(Category.values()).filter(Category::needsNoTrigger)
                        .anyMatch(category -> earlier(test, classified(exception, category)).isPresent()))
                .flatMap(exception -> PlainComparison.blame(failed, experiments).map(Diagnosis::category)
                        .or(() -> Optional.of(Category.SIMULATION_ONLY)).filter(Category::needsNoTrigger)
                        .flatMap(category -> earlier(test, classified(exception, category))));
    }

    /** Returns the report of another test to which this test can refer. */
    Optional<ReportedCauses.Entry> earlier(String test, CommonCause cause) {
        return reported.find(cause, idOf(test)).filter(_ -> sharesReports());
    }

    /** Notes that a test has got the report on its cause. */
    public void add(String test, SharedReport report, Diagnosis diagnosis) {
        reported.add(report.cause(), new ReportedCauses.Entry(idOf(test), report, diagnosis));
    }

    /** These files describe single failures, so a user who asks for one gets the whole analysis of each. */
    private boolean sharesReports() {
        var files = trial.settings().files();
        return Stream.of(files.events(), files.plan(), files.disks(), files.steps()).allMatch(Optional::isEmpty);
    }

    /** Returns whether it pays to look for a known race before shrinking. The corpus and {@code detsim.prove} use the minimal plan of each test. */
    boolean maySkipShrinking() {
        var files = trial.settings().files();
        return reported.hasRace() && sharesReports() && files.corpus().isEmpty() && files.report().isEmpty();
    }

    private String idOf(String test) {
        return trial.subject().type().getName() + " " + test;
    }
}
