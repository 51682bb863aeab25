package dev.detsim.tests.margins;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The programs, each with the start of the failure that its bug causes. */
enum Programs {
    MAJORITY_LEASE(MajorityLease::run, "not linearizable"),
    EXPIRED_RESERVATION(ExpiredReservation::run, "duplicate"),
    CACHE_LEASE(CacheLease::run, "too low"),
    SESSION_LEASE(SessionLease::run, "not linearizable"),
    RENEWED_LEASE(RenewedLease::run, "not linearizable"),
    UNFENCED_WRITER(UnfencedWriter::run, "lost"),
    // The faults were not tuned on the following programs.
    FOLLOWER_READS(FollowerReads::run, "too low"),
    PRIMARY_BACKUP(PrimaryBackup::run, "not linearizable"),
    QUORUM_LEASE(QuorumLease::run, "not linearizable"),
    FORGOTTEN_REQUEST(ForgottenRequest::run, "too high");

    final String failure;
    @SuppressWarnings("ImmutableEnumChecker") // It is a static method.
    final Body body;

    /** A test with default faults and a default workload. */
    interface Body {
        void run(Sim sim, boolean hasBug) throws Exception;
    }

    Programs(Body body, String failure) {
        this.body = body;
        this.failure = failure;
    }

    /** Runs the first seeds lazily, and returns those that fail. */
    Stream<RunResult> failures(int seeds, boolean hasBug) {
        return LongStream.range(0, seeds).mapToObj(seed -> Simulator.seed(seed).result(sim -> body.run(sim, hasBug)))
                .filter(run -> !run.passed());
    }

    /** Runs code in another thread of the calling process. */
    static void inBackground(Node.Main code) {
        new Thread(() -> {
            try {
                code.run();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }).start();
    }
}
