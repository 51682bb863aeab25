package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.SharingSubject;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.Overruns;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.run.SweepResult;
import dev.detsim.runner.run.Tally;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Classes that run each seed in one world, so that they set up their Spring context once.
 *
 * <p>A class takes only passing seeds from here. After a failure, it leaves and runs alone, and the others start again without it. Its
 * session then repeats the failure with as few earlier classes as possible, unless it has shown alone.
 */
final class SharedWorld {
    private final List<SharingSubject> members;
    private final Function<Subject, PendingSweep> sweeps;
    private final BiConsumer<SharingSubject, SharedFailure> onFailure;
    private PendingSweep sweep;

    SharedWorld(List<SharingSubject> members, Function<Subject, PendingSweep> sweeps,
            BiConsumer<SharingSubject, SharedFailure> onFailure) {
        this.members = new ArrayList<>(members);
        this.sweeps = sweeps;
        this.onFailure = onFailure;
        sweep = newSweep();
    }

    private PendingSweep newSweep() {
        return sweeps.apply(members.getLast().with(earlierThan(members.getLast())));
    }

    private List<SharingSubject> earlierThan(SharingSubject member) {
        return List.copyOf(members.subList(0, Math.max(1, members.indexOf(member))));
    }

    /** Returns the classes that still share it; none or at least two. */
    List<SharingSubject> members() {
        return List.copyOf(members);
    }

    PendingSweep sweep() {
        return sweep;
    }

    /** Runs batches until one has passed. If an exception ends a batch, each class gets it again alone. */
    void runBatch(Deadline deadline) {
        while (!members.isEmpty()) {
            int before = sweep.first().runs().size();
            sweep.runBatch(before == 0 ? Deadline.NONE : deadline);
            var failed = sweep.first().runs().stream().skip(before)
                    .filter(run -> !Sweep.hasEndedWell(run) && !isCutOff(run)).findFirst();
            failed.ifPresent(this::removeFailed);
            if (members.size() < 2 || sweep.first().error().isPresent()) {
                members.clear();
            } else if (failed.isEmpty()) {
                return;
            } else {
                sweep = newSweep();
            }
        }
    }

    /** Runs the other seeds, as far as they are expected to end before the deadline. */
    void runRest(Deadline deadline, BooleanSupplier isCanceled) {
        while (!members.isEmpty() && sweep.seedsLeft() > 0 && !isCanceled.getAsBoolean()
                && !isCutOff(sweep.first().runs().getLast())
                && deadline.remaining().compareTo(sweep.first().leastTime()) > 0) {
            runBatch(deadline);
        }
    }

    /** Returns whether a budget has ended a run in which nothing had failed. */
    private static boolean isCutOff(RunResult run) {
        var ended = Overruns.withoutVerdict(run);
        return run.status() == RunStatus.CUT_OFF && !Tally.hasFailed(ended)
                && ended.tests().keySet().stream().map(ended::of).noneMatch(Tally::hasFailed);
    }

    /** A failure outside all tests belongs to the last class that has started. */
    private void removeFailed(RunResult run) {
        var failing = run.tests().keySet().stream().filter(test -> Tally.hasFailed(run.of(test))).toList();
        var culprits = members.stream().filter(member -> failing.stream().anyMatch(member::owns)).toList();
        if (culprits.isEmpty()) {
            culprits = List.of(members.reversed().stream()
                    .filter(member -> run.tests().keySet().stream().anyMatch(member::owns)).findFirst()
                    .orElse(run.tests().isEmpty() && run.steps() > 0 ? members.getFirst() : members.getLast()));
        }
        culprits.forEach(member -> onFailure.accept(member,
                new SharedFailure(member, earlierThan(member), run, failing.stream().filter(member::owns).toList())));
        members.removeAll(culprits);
    }

    /** Returns the subject whose session judges a class. The runs of the last one are those of this world. */
    Subject subjectOf(SharingSubject member) {
        return member.equals(members.getLast()) ? member.after(earlierThan(member)) : member;
    }

    /** Returns the seeds so far, with only the tests of one class, and an equal part of their time. */
    FirstSeeds seedsOf(SharingSubject member) {
        boolean isLast = member.equals(members.getLast());
        var verdicts = new IdentityHashMap<Map<String, RunResult.Verdict>, Map<String, RunResult.Verdict>>();
        var runs = sweep.first().runs().stream().filter(run -> isLast || !isCutOff(run)).map(run -> new RunResult(
                run.seed(), run.failure(), run.steps(), run.nanos(), run.hash(),
                isLast ? run.recording() : Recording.NONE.with(run.recording().evidence()), run.counters(),
                run.leftovers(), List.of(), verdicts.computeIfAbsent(run.tests(), all -> ownedBy(member, all)),
                List.of(),
                run.status())).toList();
        var batches = sweep.first().batches().stream().map(cost -> new SweepResult.Cost(
                cost.wallNanos() / members.size(), cost.cpuNanos() / members.size(), Optional.empty())).toList();
        return new FirstSeeds(runs, batches, Optional.empty(),
                isLast ? FirstSeeds.Origin.SHARED : FirstSeeds.Origin.BORROWED);
    }

    private static <T> Map<String, T> ownedBy(SharingSubject member, Map<String, T> byTest) {
        var own = new LinkedHashMap<>(byTest);
        own.keySet().removeIf(test -> !member.owns(test));
        return own;
    }

    /** Returns the I/O calls of one class in the survey. */
    HandlingSurvey callsOf(SharingSubject member) {
        var all = sweep.calls();
        var sites = all.sites().stream().filter(site -> site.tests().stream().anyMatch(member::owns)).toList();
        return new HandlingSurvey(sites, ownedBy(member, all.costs()), all.usual(), all.outputs(), all.opaque(),
                Optional.empty());
    }
}
