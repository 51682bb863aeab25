package dev.detsim.junit.suite;

import dev.detsim.runner.common.Subject;
import dev.detsim.runner.session.SubjectRunner;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The order of the work on the units of all engines: the survey, the seeds of each unit, the search of error handling, and the verdicts of
 * the units that have waited for it.
 */
final class Agenda {
    private final SubjectRunner runner;
    private final List<ClassRun> units;
    private final BooleanSupplier isCanceled;
    private final Set<ClassRun> waiting = new LinkedHashSet<>();
    private boolean hasSearched;

    /** Surveys the units. If none of them has to wait for the search of error handling, that search runs at once. */
    Agenda(SubjectRunner runner, List<ClassRun> units, Optional<OrderDependences> orders, boolean mayShareWorlds,
            BooleanSupplier isCanceled) {
        this.runner = runner;
        this.units = units;
        this.isCanceled = isCanceled;
        var survey = runner.survey();
        survey.run(
                () -> subjects().filter(suite -> orders.flatMap(search -> search.tooLongIn(suite)).isEmpty())
                        .<Subject>map(suite -> suite).toList(),
                () -> mayShareWorlds ? SpringContexts.groups(sharingSubjects()) : List.of(),
                orders.isPresent() ? Suites.UNLIMITED : Suites.DEFAULTS, isCanceled);
        if (survey.hasRun()) {
            inOrder(units).stream().filter(unit -> unit.subjects().stream().anyMatch(survey::awaitsSearch))
                    .forEach(waiting::add);
        }
        if (waiting.isEmpty()) {
            search();
        } else {
            runner.postponeSearch();
        }
    }

    private Stream<SuiteClass> subjects() {
        return units.stream().flatMap(unit -> unit.subjects().stream());
    }

    private List<SuiteClass> sharingSubjects() {
        return units.stream().filter(ClassRun::mayShareWorld).flatMap(unit -> unit.subjects().stream())
                .filter(this::canShare).toList();
    }

    /** A saved plan needs the world of its own class. */
    private boolean canShare(SuiteClass suite) {
        return suite.unit().hasJavaNames() && suite.before().isEmpty() && runner.plannedSubjects(suite).isEmpty();
    }

    /** Returns some units in the order in which they get their seeds. */
    List<ClassRun> inOrder(List<ClassRun> some) {
        var ranks = some.stream().collect(Collectors.toMap(unit -> unit, this::rank));
        return some.stream().sorted(Comparator.comparing(unit -> ranks.getOrDefault(unit, 0.0))).toList();
    }

    private double rank(ClassRun unit) {
        return !runner.survey().hasRun() ? 0
                : unit.subjects().stream().mapToDouble(runner.survey()::rank).min().orElse(0);
    }

    /** Returns the time for which a unit has run in the survey. */
    Duration timeAhead(ClassRun unit) {
        return !runner.survey().hasRun() ? Duration.ZERO
                : unit.subjects().stream().map(runner.survey()::timeAhead).reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns whether a unit gets its verdict only after {@link #search}. */
    boolean awaitsSearch(ClassRun unit) {
        return waiting.contains(unit);
    }

    /** Runs the seeds of all waiting units, and then the search. Only the first call has an effect. */
    void search() {
        if (!hasSearched) {
            hasSearched = true;
            waiting.stream().takeWhile(_ -> !isCanceled.getAsBoolean()).forEach(unit -> unit.start(true));
            runner.searchErrorHandling(() -> subjects().<Subject>map(suite -> suite).toList(), Suites.DEFAULTS,
                    isCanceled);
        }
    }
}
