package dev.detsim.core.plan;

import dev.detsim.DiskSpeed;
import dev.detsim.core.random.Draws;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.time.StartDate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The plan of a run, which decides everything but its body, as data: the same plan is the same run. What it does not
 * list is drawn from the seed. A plan can be written to a file, edited there, read back and run; see {@link PlanText}
 * for the format.
 *
 * @param seed      the root seed
 * @param test      the name of what runs, so that other tests draw otherwise under the same seed; may be empty
 * @param timeLimit virtual time after which the run fails
 * @param faults    what the nemesis does, in place of what the seed draws for it
 * @param threads   when threads run
 * @param disks     how fast all disks are, in place of what the seed draws for each node and what the body says
 * @param date      when the world begins, by its own clock
 * @param processors how many processors each machine has, in place of what the seed draws
 * @param operations the names of the operations of the workload that run; all of them if there is no list
 * @param settings  the options that shape the run
 * @param failure   the failure that the plan has shown; it has no effect on the run
 */
public record RunPlan(long seed, String test, Duration timeLimit, Optional<List<FaultEvent>> faults, ThreadPlan threads,
        Optional<DiskSpeed> disks, Instant date, Optional<Integer> processors,
        Optional<List<String>> operations, PlanSettings settings, Optional<StatedFailure> failure) {
    /** How many processors a machine has where nothing says another number. */
    public static final int USUAL_PROCESSORS = 4;

    /** All is drawn from the seed, but for the date: 1 January 2025. Ten minutes of virtual time. */
    public static RunPlan of(long seed) {
        return new RunPlan(seed, "", Duration.ofMinutes(10), Optional.empty(), ThreadPlan.DRAWN, Optional.empty(),
                StartDate.DEFAULT, Optional.empty(), Optional.empty(), PlanSettings.DEFAULT, Optional.empty());
    }

    /** Returns the name of the operation that stands for an episode. */
    public static String episodeName(int number) {
        return "episode " + number;
    }

    /** The same with another seed. */
    public RunPlan seeded(long seed) {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, date, processors, operations, settings,
                failure);
    }

    /** The same for another test. */
    public RunPlan named(String test) {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, date, processors, operations, settings,
                failure);
    }

    /** Returns a copy with other settings. */
    public RunPlan with(PlanSettings others) {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, date, processors, operations, others,
                failure);
    }

    /** Returns a copy that states this failure, or none. */
    public RunPlan stating(Optional<StatedFailure> shown) {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, date, processors, operations, settings,
                shown);
    }

    /**
     * What all is drawn from: seed and test. If other tests run first, the class of the first one takes the place of the test. Runs
     * that start with the same classes are therefore equal for as long as those run.
     */
    public long key() {
        String name = settings.get(PlanSettings.Option.AFTER).map(tests -> tests.split("[,#]", 2)[0]).orElse(test);
        return name.isEmpty() ? seed : Draws.key(seed, name);
    }

    /** Returns a copy that leaves its schedule at a cut. */
    public RunPlan cut(Cut cut) {
        return scheduled(threads.withCut(Optional.of(cut)));
    }

    /** The same with another limit of virtual time. */
    public RunPlan limited(Duration timeLimit) {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, date, processors, operations, settings,
                failure);
    }

    /** The same with these faults only. */
    public RunPlan struck(List<FaultEvent> faults) {
        return new RunPlan(seed, test, timeLimit, Optional.of(faults), threads, disks, date, processors, operations,
                settings, failure);
    }

    /** The same with threads that run as this says. */
    public RunPlan scheduled(ThreadPlan threads) {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, date, processors, operations, settings,
                failure);
    }

    /** The same with disks of this speed. */
    public RunPlan on(DiskSpeed speed) {
        return new RunPlan(seed, test, timeLimit, faults, threads, Optional.of(speed), date, processors, operations,
                settings, failure);
    }

    /** The same with these operations of the workload alone. */
    public RunPlan doing(List<String> names) {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, date, processors, Optional.of(names),
                settings, failure);
    }

    /** Returns the listed name that selects an operation, if any. A saved name has masks in place of its secrets. */
    public Optional<String> operationFor(String name) {
        List<String> listed = operations.orElse(List.of());
        return listed.contains(name) ? Optional.of(name)
                : listed.stream().filter(saved -> saved.contains(Secrets.MASK) && Secrets.matches(saved, name))
                        .findFirst();
    }

    /** The same in a world that begins at this date, between 1970 and 2200. */
    public RunPlan dated(Instant begin) {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, begin, processors, operations, settings,
                failure);
    }

    /** The same on machines with as many processors as the seed draws. */
    RunPlan onAnyProcessors() {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, date, Optional.empty(), operations, settings,
                failure);
    }

    /** The same on machines with so many processors. */
    public RunPlan onProcessors(int number) {
        return new RunPlan(seed, test, timeLimit, faults, threads, disks, date, Optional.of(number), operations,
                settings, failure);
    }
}
