package dev.detsim.core.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The JVM's thread is kept, but not with work that it has begun. */
class UnblockerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The first use in a JVM takes the unblocker while it has threads of others to let go. */
    @Test
    void threadsThatItHasTakenWithItsBaitGoOn() throws Exception {
        Hold hold = new Hold();
        DetsimSchedulingHooks.capture = hold;
        Unblocker.listed();
        hold.awaitHeld();
        List<Thread> listed = List.of(Unblocker.listed(), Unblocker.listed());
        Thread world = Thread.ofPlatform().start(Unblocker::acquire);
        while (!waits(world)) {
            Thread.onSpinWait();
        }
        hold.end();
        world.join();
        try {
            for (Thread thread : listed) {
                assertThat(thread.join(PATIENCE)).isTrue();
            }
            assertThat(Unblocker.listed().join(PATIENCE)).isTrue();
        } finally {
            Unblocker.release();
        }
    }

    /** The list is known by its place among others, so that each capture looks whether it fills. */
    @Test
    void aPlaceThatIsNotTheListIsRefused() {
        Hold hold = new Hold();
        DetsimSchedulingHooks.capture = hold;
        try {
            Unblocker.listed();
            hold.awaitHeld();
            boolean wasEmpty = VmList.isEmpty();
            requireRefusal(wasEmpty, Thread.ofVirtual().unstarted(hold::end));
            Thread listed = Unblocker.listed();
            VmList.check(wasEmpty, listed);
            requireRefusal(!wasEmpty, listed);
        } finally {
            DetsimSchedulingHooks.capture = null;
            hold.end();
        }
    }

    @Test
    void aThreadThatEndsWithoutReachingItsMonitorIsReported() {
        Thread ended = Thread.ofVirtual().name("broken").start(() -> {});
        assertThatThrownBy(() -> Unblocker.awaitQueued(ended)).isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("virtual thread [broken] ended before it ran its task")
                .hasMessageContaining("-Xshare:off");
    }

    @Test
    void aWaitThatNeverEndsIsReportedAndKeepsTheInterrupt() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Unblocker.await(() -> false, 10, "nothing"))
                .hasMessageStartingWith("timed out waiting for [nothing]");
        assertThat(Thread.interrupted()).isTrue();
    }

    private static void requireRefusal(boolean wasEmpty, Thread listed) {
        assertThatThrownBy(() -> VmList.check(wasEmpty, listed)).isInstanceOf(IllegalStateException.class)
                .hasMessage("this JVM does not keep its list of unblocked virtual threads where JDK 25 does."
                        + " Run the simulation on a JDK 25 such as Eclipse Temurin.");
    }

    private static boolean waits(Thread world) {
        return Arrays.stream(world.getStackTrace()).anyMatch(frame -> frame.getMethodName().startsWith("await"));
    }

    /** Keeps the unblocker busy for a while. */
    private static final class Hold implements DetsimSchedulingHooks.Capture {
        private volatile boolean held;
        private volatile boolean over;

        void awaitHeld() {
            while (!held) {
                Thread.onSpinWait();
            }
        }

        void end() {
            over = true;
        }

        @Override
        public boolean unblock(Thread vehicle) {
            held = true;
            while (!over) {
                Thread.onSpinWait();
            }
            return false;
        }
    }
}
