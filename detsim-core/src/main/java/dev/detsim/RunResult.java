package dev.detsim;

import dev.detsim.core.trace.Moment;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.core.trace.TraceEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The result of a run.
 *
 * @param seed      its seed
 * @param failure   what failed it; empty if it passed
 * @param steps     how many steps it took; if a test failed it, up to there, without what it did to clean up
 * @param nanos     virtual time there, in nanoseconds
 * @param hash      the hash of its trace: the identity of the run
 * @param recording what was kept of it, as the options asked
 * @param counters  sums by name: what drivers, faults and the test counted
 * @param leftovers threads that could not be stopped
 * @param races     the data races that it has shown, if it looked for them
 * @param tests     if the body consists of several tests, the verdict on each, in the order in which they ended
 * @param missingServers if it failed, the addresses that it called and at which no node ever listened, sorted
 * @param status    why it has ended
 */
public record RunResult(long seed, Optional<Throwable> failure, long steps, long nanos, long hash,
        Recording recording, SortedMap<String, Long> counters, List<Leftover> leftovers,
        List<Race> races, Map<String, Verdict> tests, List<String> missingServers, RunStatus status) {
    /** A run that has shown no data race. */
    public RunResult(long seed, Optional<Throwable> failure, long steps, long nanos, long hash, Recording recording,
            SortedMap<String, Long> counters, List<Leftover> leftovers, Map<String, Verdict> tests) {
        this(seed, failure, steps, nanos, hash, recording, counters, leftovers, List.of(), tests, List.of(),
                RunStatus.ENDED);
    }

    /**
     * The verdict on one of several tests.
     *
     * @param failure what failed it; empty if it passed
     * @param about   what the body says of it: a record, as it may have to travel to another JVM
     * @param moment  where it failed; empty if it passed, or ended with the run
     */
    public record Verdict(Optional<Throwable> failure, Record about, Optional<Moment> moment) {
    }

    /** Whether the run passed. */
    public boolean passed() {
        return failure.isEmpty();
    }

    /** Whether a thread could not be stopped: the JVM should not be trusted with more worlds of this kind. */
    public boolean tainted() {
        return !leftovers.isEmpty();
    }

    /** The last events of each node if it was recorded, in order. */
    public List<TraceEvent> events() {
        return recording.events();
    }

    /** Returns a copy with another failure, and other verdicts on its tests. */
    public RunResult withVerdicts(Optional<Throwable> failure, Map<String, Verdict> tests) {
        return new RunResult(seed, failure, steps, nanos, hash, recording, counters, leftovers, races, tests,
                missingServers, status);
    }

    /** Returns a copy with another recording. */
    public RunResult withRecording(Recording recording) {
        return new RunResult(seed, failure, steps, nanos, hash, recording, counters, leftovers, races, tests,
                missingServers, status);
    }

    /** Returns a copy with other data races. */
    public RunResult withRaces(List<Race> races) {
        return new RunResult(seed, failure, steps, nanos, hash, recording, counters, leftovers, races, tests,
                missingServers, status);
    }

    /** Returns a copy with another status. */
    public RunResult withStatus(RunStatus status) {
        return new RunResult(seed, failure, steps, nanos, hash, recording, counters, leftovers, races, tests,
                missingServers, status);
    }

    /** The same run, as failed by this. */
    public RunResult failedBy(Throwable cause) {
        return withVerdicts(Optional.of(cause), tests);
    }

    /** The same run as one of its tests saw it. */
    public RunResult of(String test) {
        Verdict own = tests.get(test);
        RunResult seen = own == null ? withVerdicts(failure, Map.of()) : withVerdicts(own.failure, Map.of(test, own));
        return own == null ? seen : own.moment.map(seen::until).orElse(seen);
    }

    /** The same run, told up to where a test failed. */
    public RunResult until(Moment failed) {
        return new RunResult(seed, failure, failed.steps(), failed.nanos(), hash,
                recording.until(failed), counters, leftovers, races, tests, missingServers, status);
    }

    /** Whether another run of this seed was the same, with the same verdicts. */
    public boolean isSameAs(RunResult other) {
        return hash == other.hash && steps == other.steps && passed() == other.passed()
                && failed().equals(other.failed());
    }

    private List<String> failed() {
        return tests.keySet().stream().filter(test -> tests.get(test).failure().isPresent()).toList();
    }
}
