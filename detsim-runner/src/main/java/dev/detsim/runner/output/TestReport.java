package dev.detsim.runner.output;

import dev.detsim.runner.finding.Coverage;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What became of one test under its seeds, as the file of {@code detsim.report} has it: its components are the members there, and the
 * schema says what they mean.
 *
 * @param test        its name, with its class
 * @param subject     what its worlds run: itself, or the class of an ordinary test
 * @param module      the folder of its module, from the root of the build
 * @param verdict     how it ended
 * @param message     why, if no seed has failed it
 * @param began       when its sweep has begun
 * @param seconds     real time of its sweep, which the tests of an ordinary class share
 * @param seeds       under which seeds it ran
 * @param knobs       what was set from outside
 * @param fingerprint what its runs depend on besides
 * @param findings    its failures, followed by its notices
 * @param checks      how far each requested check has come
 * @param unfinished  true if its sweep has not come to its end; otherwise empty
 */
public record TestReport(String test, String subject, String module, Verdict verdict, Optional<String> message,
        Instant began,
        BigDecimal seconds, Seeds seeds, Map<String, String> knobs, String fingerprint,
        List<FindingReport> findings, List<Coverage> checks,
        Optional<Boolean> unfinished) {
    /** How a test ended. */
    public enum Verdict {
        /** No seed has failed it. */
        PASSED("passed"),
        /** A seed has failed it, or what its sweep as a whole has shown. */
        FAILED("failed"),
        /** Nothing was tested, or not all: an assumption did not hold, or the run was cancelled. */
        ABORTED("aborted"),
        /** It cannot run in worlds, and ran as ever. */
        NOT_SIMULATED("not simulated");

        private final String word;

        Verdict(String word) {
            this.word = word;
        }

        @Override
        public String toString() {
            return word;
        }
    }

    /** Returns a copy that is marked as unfinished. */
    public TestReport asUnfinished() {
        return new TestReport(test, subject, module, verdict, message, began, seconds, seeds, knobs, fingerprint,
                findings, checks, Optional.of(true));
    }

    /** Returns the failing run that was analyzed; empty if no run has failed. */
    public Optional<SeedReport> firstFailure() {
        return findings.stream().flatMap(finding -> finding.failingRuns().stream()).findFirst();
    }

    /** What failed it, in plain words that fit into an issue; empty if no seed has. */
    public Optional<String> issue() {
        return Steps.issue(this);
    }

    /**
     * Under which seeds a test ran.
     *
     * @param first   the first
     * @param planned how many there were to be; empty if as many as there is time for
     * @param ran     how many ended
     * @param failed  how many failed the test
     * @param next    the first of those that have not been planned
     */
    public record Seeds(long first, Optional<Integer> planned, long ran, int failed, long next) {
    }
}
