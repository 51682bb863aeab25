package dev.detsim.tests.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.SeedSweep;
import java.util.concurrent.atomic.AtomicInteger;

/** Prints the report of a race condition. */
final class RaceReport {
    private static volatile boolean isTaken;

    private RaceReport() {
    }

    public static void main(String[] args) {
        try {
            SeedSweep.seeds(200).run(_ -> claimTwice());
        } catch (AssertionError report) {
            System.out.println(report);
        }
    }

    private static void claimTwice() throws InterruptedException {
        var owners = new AtomicInteger();
        Runnable claim = () -> {
            if (!isTaken) {
                isTaken = true;
                owners.incrementAndGet();
            }
        };
        var other = new Thread(claim, "other");
        other.start();
        claim.run();
        other.join();
        assertThat(owners).hasValue(1);
    }
}
