package dev.detsim.runner.run;

import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Evidence;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** What has happened to the runs of one search, which may span several trials. It is thread-safe. */
final class SearchState {
    /** Number of unrecorded runs that may leave a thread in this JVM before the search ends. */
    private static final int MOST_LEFTOVERS = 5;

    final Check check;
    final Supplier<Deadline> deadline;
    /** The real time of the longest run without a cut-off time. */
    final AtomicLong longestNanos = new AtomicLong();
    volatile StopReason stop = StopReason.COMPLETE;
    volatile Optional<String> refusal = Optional.empty();
    /** Whether a test needs a fallback whatever its seed is, so that further seeds would show nothing. */
    volatile boolean isAlwaysRefused;
    /** Why a run was cut off. */
    volatile Optional<String> cutOff = Optional.empty();
    /** Whether a run has hung or left a thread behind, so that no further case should start. */
    volatile boolean isHarmed;
    /** When the next progress line is due. Only the thread of the search uses it. */
    @Nullable
    Deadline nextLine;

    private final TestRecord record;
    private final int earlierFailures;
    private final AtomicInteger leftovers = new AtomicInteger();

    SearchState(Check check, Supplier<Deadline> deadline, TestRecord record) {
        this.check = check;
        this.deadline = deadline;
        this.record = record;
        earlierFailures = record.failures();
    }

    void countLeftover() {
        if (leftovers.incrementAndGet() >= MOST_LEFTOVERS) {
            isHarmed = true;
            cutOff = Optional.of("several cases have left threads that cannot be stopped. Set detsim.forks");
        }
    }

    /** Adds the reason why a shard's part is incomplete. */
    void add(Coverage shard) {
        if (shard.status() == StopReason.CUT_OFF) {
            cutOff = shard.reason();
        } else if (shard.status() == StopReason.OUT_OF_TIME) {
            stop = shard.status();
        }
    }

    /** Adds what a run has shown about its tests, apart from failures. */
    void addEvidence(RunOutcome outcome) {
        var run = outcome.run();
        record.add(TestRecord.WHOLE, evidence(Optional.empty(), run.seed(), run.failure()));
        run.tests().forEach((id, test) -> {
            if (!outcome.ignored().contains(id)) {
                record.add(id, evidence(Optional.of(test.about()), run.seed(), test.failure()));
            }
        });
    }

    private Evidence evidence(Optional<Record> about, long seed, Optional<Throwable> thrown) {
        return new Evidence(about, check.isSweep(),
                check.isSweep() && thrown.isEmpty() ? OptionalLong.of(seed) : OptionalLong.empty(),
                thrown.filter(TestAbortedException.class::isInstance));
    }

    int failures() {
        return record.failures() - earlierFailures;
    }

    Coverage coverage() {
        long runs = record.runs(check);
        if (stop == StopReason.CANCELED) {
            return new Coverage(check, stop, runs, Optional.empty());
        } else if (failures() > 0) {
            return new Coverage(check, StopReason.FAILED, runs, Optional.empty());
        } else if (cutOff.isPresent()) {
            return new Coverage(check, StopReason.CUT_OFF, runs, cutOff);
        }
        var status = refusal.isPresent() && stop == StopReason.COMPLETE ? StopReason.REFUSED : stop;
        return new Coverage(check, status, runs, refusal.filter(_ -> status == StopReason.REFUSED));
    }
}
