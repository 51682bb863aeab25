package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.launch.Interrupts;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.plan.UndisturbedRun;
import dev.detsim.runner.run.RunContext;
import dev.detsim.runner.run.RunTarget;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.TimeShare;
import dev.detsim.runner.search.OrderReplay;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Makes the runs of the order search, which spans all classes. Each class adds its own failures to its record with an {@link OrderReplay}. */
public final class Probes {
    private final SubjectRunner runner;
    private final Defaults defaults;
    private final AtomicLong count = new AtomicLong();

    /** Creates the runs of one search. */
    public Probes(SubjectRunner runner, Defaults defaults) {
        this.runner = runner;
        this.defaults = defaults;
    }

    /** Runs a search, and prints progress lines under the name of a subject meanwhile. */
    public void during(Subject subject, Runnable search) {
        var setup = runner.setUp(subject, defaults);
        var context = new RunContext(new TestRecord(subject, false), setup.triage(), runner.resources().jvms(),
                new LiveLog(setup, List.of(), () -> {}), () -> false, Set.of(), TimeShare.until(Deadline.NONE));
        try (var _ = Interrupts.suspend();
                var runs = new Runs(context, setup.trial(), Check.TEST_ORDER, () -> Deadline.NONE)) {
            runs.forEach(1, _ -> {
                search.run();
                return true;
            }, _ -> setup.trial().say(Figures.count(count(), "run") + " so far"));
        }
    }

    /** Runs the seed with this index once, without output. It has no fault, delay or preemption unless it {@code isDisturbed}. */
    public OrderReplay.Probe run(Subject subject, int index, boolean isDisturbed) {
        var trial = runner.setUp(subject, defaults).trial();
        var seed = trial.plan().options(trial.plan().seeds().at(0) + index).shown(Printing.NOTHING);
        var options = isDisturbed ? seed : UndisturbedRun.of(seed);
        count.incrementAndGet();
        try (var target = new RunTarget(trial, runner.resources().jvms(), 1)) {
            return new OrderReplay.Probe(options.plan(), target.run(options));
        }
    }

    /** Runs a seed once, without output. */
    RunResult runSeed(Subject subject, long seed) {
        var trial = runner.setUp(subject, defaults).trial();
        try (var _ = Interrupts.suspend(); var target = new RunTarget(trial, runner.resources().jvms(), 1)) {
            return target.run(trial.plan().options(seed).shown(Printing.NOTHING));
        }
    }

    /** Returns the number of runs so far. */
    public long count() {
        return count.get();
    }
}
