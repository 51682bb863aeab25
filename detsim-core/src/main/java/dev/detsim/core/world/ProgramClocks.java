package dev.detsim.core.world;

import dev.detsim.core.plan.Limit;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.process.Uptime;
import dev.detsim.core.random.SeedInput;
import dev.detsim.core.schedule.CpuTime;
import dev.detsim.core.time.StartDate;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.lifecycle.Processes;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The JDK's clocks as simulated programs read them. All times are in nanoseconds. */
final class ProgramClocks {
    /** The value of {@code System.nanoTime} in shared class initializers, whose classes outlive the world. */
    private static final long INITIALIZER_NANOS = 1_000_000_000L;
    /** The resolution of file times on Linux. */
    private static final long JIFFY = 4_000_000;

    private final StartDate date;
    private final Threads threads;
    private final Processes processes;
    private final Stepper stepper;
    private final SchedulingPoints points;
    /** The initial value of {@code System.nanoTime}. It is equal on all nodes, so that a test can compare their readings. */
    private final Supplier<Long> uptime;
    /** Null unless the run lifts {@link Limit#NO_WORK_TIME}. */
    private final @Nullable WorkTime work;

    ProgramClocks(RunOptions options, StartDate date, Threads threads, Stepper stepper, SchedulingPoints points,
            Processes processes) {
        this.processes = processes;
        this.date = date;
        this.threads = threads;
        this.stepper = stepper;
        this.points = points;
        uptime = threads.seed.choose(SeedInput.CLOCK, Uptime::drawn);
        work = options.lifted().contains(Limit.NO_WORK_TIME) ? new WorkTime() : null;
    }

    /** Reads {@code System.nanoTime}. */
    long nanoTime() {
        SimThread reader = threads.running();
        long now = read(reader);
        return isInitializing(reader) ? INITIALIZER_NANOS : uptime.get() + now;
    }

    /** Reads the time since 1970. */
    long wallClock() {
        SimThread reader = threads.running();
        long now = read(reader);
        if (isInitializing(reader)) {
            return DetsimWorld.EPOCH_MILLIS * 1_000_000;
        }
        date.ask();
        return wallClockAt(now);
    }

    /** Returns the wall clock of the caller's node for a driver. Unlike a read by the program, this takes no time. */
    long peekWallClock() {
        return wallClockAt(stepper.clock.now() + workNanos() / JIFFY * JIFFY);
    }

    /** Notes that the program sees this time since 1970, such as that of a file. */
    void show(long time) {
        date.show(time);
    }

    private long wallClockAt(long now) {
        return date.at(processes.current().clock().at(now));
    }

    /** Charges a read of the clock, and returns the virtual time. */
    private long read(@Nullable SimThread reader) {
        if (reader != null && !isInitializing(reader)) {
            if (reader.isObserved() && !reader.skipsPoint() && reader.iterationCost.readsClock()) {
                reader.loopIterations++;
            }
            points.call(reader, CpuTime.CLOCK_READ_NANOS);
        }
        return stepper.clock.now() + workNanos();
    }

    private long workNanos() {
        return work == null ? 0 : work.nanos();
    }

    private static boolean isInitializing(@Nullable SimThread thread) {
        return thread != null && thread.initializer() != null;
    }
}
