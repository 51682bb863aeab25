package dev.detsim.runner.run;

import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.schedule.WakeUps;
import dev.detsim.runner.finding.EntryId;
import dev.detsim.runner.finding.Need;
import dev.detsim.runner.plan.PlanFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the causes of the failures of one run, for the baseline. It repeats the run with parts of its plan left out:
 *
 * <ol>
 * <li>Each kind of fault that suffices alone is a cause. If none does, the cause is a set of kinds from which none can be removed. Removing
 * a fault also changes the schedule, so a failure that does not repeat without preemptions and delays is {@linkplain Need#FRAGILE fragile}.
 * <li>If the failure needs no fault, the threads take the same turns again, but the injected delays take no time. A race condition remains,
 * even if a delay has brought it about.
 * <li>A failure that disappears then needs a delay only if the delays cause it without any preemption, and with a {@linkplain Margins margin}
 * that is longer than a wakeup.
 * </ol>
 *
 * <p>The tests of a class share these runs. It is not thread-safe.
 */
final class CauseExperiment {
    /** Without preemptions, the same delays can be spread over several threads. They then get a second try with this multiple of their length. */
    private static final int STRETCH = 4;

    private final RunOptions options;
    private final Function<RunOptions, Set<EntryId>> runner;
    private final Map<RunOptions, Set<EntryId>> results = new HashMap<>();
    private final Map<RunOptions, Recorded> recordings = new HashMap<>();

    /** The failures of a run, and a plan that lists its faults, delays and turns. */
    private record Recorded(Set<EntryId> failures, Optional<RunPlan> plan) {
    }

    /** Creates the experiment on the run with these options. The {@code runner} returns the failures of a run. */
    CauseExperiment(RunOptions options, Function<RunOptions, Set<EntryId>> runner) {
        this.options = options;
        this.runner = runner;
    }

    /** Returns each set of needs that suffices for a failure which the seed does not have when it is undisturbed. There is at least one. */
    List<List<Need>> causesOf(EntryId failure) {
        var given = options.plan();
        if (isCalm() && given.faults().isPresent()) {
            return given.faults().get().isEmpty() ? List.of(List.of(ofCalmRun()))
                    : ofFaults(failure, given, true);
        }
        var asRun = planWith(failure, options);
        if (asRun.isEmpty()) {
            return List.of(List.of(Need.UNKNOWN));
        } else if (faultsOf(asRun.get()).isEmpty()) {
            return List.of(List.of(ofSchedule(failure, asRun.get())));
        }
        var plan = withoutTurns(asRun.get());
        return planWith(failure, optionsOf(plan.struck(List.of())))
                .map(faultless -> withFaultsThatSuffice(failure, ofSchedule(failure, faultless), calm(plan)))
                .orElseGet(() -> fails(failure, calm(plan)) ? ofFaults(failure, calm(plan), true)
                        : ofFaults(failure, plan, false));
    }

    /** A run can have two bugs. If its failure needs nothing at all, every fault would seem to suffice. */
    private List<List<Need>> withFaultsThatSuffice(EntryId failure, Need withoutFaults, RunPlan calm) {
        return withoutFaults.equals(ofCalmRun()) ? List.of(List.of(withoutFaults))
                : Stream.concat(Stream.of(List.of(withoutFaults)), ofSingleKinds(failure, calm, true).stream())
                        .toList();
    }

    /** The cases of the fault searches are like that, and need no recording. */
    private boolean isCalm() {
        var threads = options.plan().threads();
        return threads.isCalm() && threads.holdUps().filter(List::isEmpty).isPresent() && threads.cut().isEmpty()
                && !WakeUps.of(options.plan()).any() && options.exploration().flatMap(Exploration::schedule).isEmpty();
    }

    /** A plan or a search can differ from its seed in more than the schedule and the faults. */
    private Need ofCalmRun() {
        return options.plan().settings().get(PlanSettings.Option.DISKSTATES).isPresent()
                || options.exploration().filter(search -> search.diskStates() > 0).isPresent() ? Need.DISK_STATE
                        : Need.UNDISTURBED;
    }

    private Need ofSchedule(EntryId failure, RunPlan asRun) {
        var calm = calm(asRun);
        if (fails(failure, calm)) {
            return ofCalmRun();
        } else if (WakeUps.of(asRun).any()
                && fails(failure, calm.scheduled(calm.threads().heldUp(asRun.threads().often())))) {
            return Need.WAKEUP;
        }
        var all = asRun.threads().holdUps().orElse(List.of());
        var timed = all.stream().filter(delay -> delay.nanos() > 0).toList();
        return timed.isEmpty() || fails(failure, delayed(asRun, all.stream().map(own -> lasting(own, 1)).toList()))
                ? Need.PREEMPTION : ofDelays(failure, calm, timed).orElse(Need.PREEMPTION);
    }

    private Optional<Need> ofDelays(EntryId failure, RunPlan calm, List<Delay> delays) {
        Predicate<List<Delay>> fails = some -> fails(failure, delayed(calm, some));
        return Stream.of(delays, delays.stream().map(delay -> lasting(delay, STRETCH * delay.nanos())).toList())
                .filter(fails).findFirst().map(new Margins<Delay>(Delay::nanos, CauseExperiment::lasting, fails)::of)
                .filter(margin -> margin > Margins.SHORTEST).map(Need.DELAY::lasting);
    }

    /** The plan has the failure, and needs some of its faults for it. */
    private List<List<Need>> ofFaults(EntryId failure, RunPlan plan, boolean isCalm) {
        var needed = new ArrayList<>(kindsOf(plan));
        if (needed.size() == 1) {
            return List.of(ofOneKind(failure, plan, isCalm));
        }
        var single = ofSingleKinds(failure, plan, isCalm);
        if (!single.isEmpty()) {
            return single;
        }
        for (var kind : kindsOf(plan)) {
            if (needed.size() > 2
                    && fails(failure, only(plan, other -> needed.contains(other) && !other.equals(kind)))) {
                needed.remove(kind);
            }
        }
        return List.of(isCalm ? needed : Stream.concat(needed.stream(), Stream.of(Need.FRAGILE)).toList());
    }

    private List<List<Need>> ofSingleKinds(EntryId failure, RunPlan plan, boolean isCalm) {
        return kindsOf(plan).stream().map(kind -> only(plan, kind::equals)).filter(alone -> fails(failure, alone))
                .map(alone -> ofOneKind(failure, alone, isCalm)).toList();
    }

    private List<Need> ofOneKind(EntryId failure, RunPlan plan, boolean isCalm) {
        return isCalm ? List.of(withMargin(failure, plan)) : List.of(kindsOf(plan).getFirst(), Need.FRAGILE);
    }

    /** Returns the need of a plan whose faults are of one kind. Only a fault that does nothing but delay has a margin. */
    private Need withMargin(EntryId failure, RunPlan plan) {
        var faults = faultsOf(plan);
        var need = Need.of(faults.getFirst());
        Predicate<List<FaultEvent>> fails = some -> fails(failure, plan.struck(some));
        if (faults.getFirst().kind() == FaultKind.SLOW_LINK) {
            return need.lasting(new Margins<FaultEvent>(fault -> TimeUnit.MILLISECONDS.toNanos(fault.strength()),
                    (fault, nanos) -> fault.withStrength((int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos))),
                    fails)
                    .of(faults));
        }
        return faults.getFirst().kind() == FaultKind.PAUSE
                ? need.lasting(new Margins<FaultEvent>(FaultEvent::duration, FaultEvent::lasting, fails).of(faults))
                : need;
    }

    private static List<FaultEvent> faultsOf(RunPlan plan) {
        return plan.faults().orElse(List.of());
    }

    private static List<Need> kindsOf(RunPlan plan) {
        return faultsOf(plan).stream().map(Need::of).distinct().toList();
    }

    private static RunPlan only(RunPlan plan, Predicate<Need> kinds) {
        return plan.struck(faultsOf(plan).stream().filter(fault -> kinds.test(Need.of(fault))).toList());
    }

    private static RunPlan delayed(RunPlan plan, List<Delay> delays) {
        return plan.scheduled(plan.threads().delayed(Optional.of(delays)));
    }

    /** A preemption has no length. */
    private static Delay lasting(Delay delay, long nanos) {
        return delay.nanos() == 0 ? delay : new Delay(delay.at(), nanos, delay.withProcess(), Optional.empty());
    }

    /** Keeps the faults, and the kinds of scheduling points at which the delays were. */
    private static RunPlan calm(RunPlan plan) {
        var threads = plan.threads();
        return plan.scheduled(new ThreadPlan(threads.switches().map(SwitchRates::withoutPreemptions), threads.speeds(),
                Delays.NONE, Optional.of(List.of()), Optional.empty(), true));
    }

    /** Recorded turns no longer fit once something is removed. The seed chooses the same ones up to that point. */
    private RunPlan withoutTurns(RunPlan plan) {
        var threads = plan.threads();
        return plan.scheduled(new ThreadPlan(threads.switches(), threads.speeds(), threads.often(), threads.holdUps(),
                Optional.empty(), options.plan().threads().isCalm(), threads.variant(), threads.cut()));
    }

    /** The choices of a schedule search would override the plan. */
    private RunOptions optionsOf(RunPlan plan) {
        return options.exploration().flatMap(Exploration::schedule).isEmpty() ? options.planned(plan)
                : RunOptions.of(plan).watched(options.watchdog()).shown(options.printing());
    }

    private boolean fails(EntryId failure, RunPlan plan) {
        return results.computeIfAbsent(optionsOf(plan), runner).contains(failure);
    }

    /** Returns the plan of a run with each choice that it has made; empty unless the run has the failure. */
    private Optional<RunPlan> planWith(EntryId failure, RunOptions run) {
        var recorded = recordings.computeIfAbsent(run, this::record);
        return recorded.failures.contains(failure) ? recorded.plan : Optional.empty();
    }

    private Recorded record(RunOptions run) {
        try (var file = new PlanFile()) {
            var failures = runner.apply(run.planWrittenTo(file.name()));
            String text = PlanFile.read(file.name());
            return new Recorded(failures, text.isBlank() ? Optional.empty() : Optional.of(PlanText.parse(text)));
        }
    }
}
