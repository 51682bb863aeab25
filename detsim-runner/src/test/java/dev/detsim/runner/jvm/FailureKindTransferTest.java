package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.StuckError;
import dev.detsim.SymptomError;
import dev.detsim.TimeLimitError;
import dev.detsim.UncaughtError;
import dev.detsim.core.plan.MissedPlace;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.LeakedThreadsError;
import dev.detsim.runner.sweep.LostSeed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class FailureKindTransferTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    /** One exception of each kind, in the order of the constants. */
    private static final List<Throwable> FAILURES = List.of(new StuckError(SECOND, "", ""), new LostSeed(""),
            new MissedPlace(""), new DeadlockError(""), new TimeLimitError(SECOND, ""),
            new UncaughtError("", "", new Error()), new LeakedThreadsError("", List.of()), new SymptomError("", null),
            new TimeoutException(),
            new UnsatisfiedLinkError(), new AssertionError(), new IllegalStateException());

    @Test
    void everyKindSurvivesTwoTransfers() {
        assertThat(FAILURES).map(FailureKind::of).containsExactly(FailureKind.values());
        assertThat(FAILURES).map(failure -> FailureKind.of(transferred(transferred(failure))))
                .containsExactly(FailureKind.values());
    }

    @Test
    void textOfAnotherKindDoesNotChangeTheKind() {
        for (var imitated : FAILURES) {
            var imitation = new Imitation(imitated.toString());
            assertThat(FailureKind.of(imitation)).isEqualTo(FailureKind.EXCEPTION);
            assertThat(FailureKind.of(transferred(imitation))).isEqualTo(FailureKind.EXCEPTION);
            assertThat(Sweep.isStuck(LostSeed.result(1, "").failedBy(imitation))).isFalse();
        }
    }

    @Test
    void stuckAndLostRunsAreRecognizedAfterATransfer() {
        var lost = LostSeed.result(1, "any text");
        assertThat(LostSeed.is(transferred(lost))).isTrue();
        assertThat(Sweep.isStuck(transferred(lost.failedBy(FAILURES.getFirst())))).isTrue();
    }

    @Test
    void aChainThatIsTooLongForRecursionArrivesWhole() {
        Throwable outermost = FAILURES.getFirst();
        for (int count = 0; count < 3_000; count++) {
            outermost = new Error("layer", outermost);
            outermost.setStackTrace(new StackTraceElement[0]);
        }
        var arrived = transferred(outermost);
        assertThat(CauseChain.of(arrived).count()).isEqualTo(3_001);
        assertThat(FailureKind.of(CauseChain.root(arrived))).isEqualTo(FailureKind.STUCK);
    }

    @Test
    void originalMessageHasNoClassName() {
        Throwable failure = new MissedPlace("line 7");
        assertThat(RemoteThrowable.messageOf(failure)).isEqualTo("line 7");
        assertThat(RemoteThrowable.messageOf(transferred(transferred(failure)))).isEqualTo("line 7");
    }

    @SuppressWarnings("unchecked")
    private static <T> T transferred(T value) {
        try {
            return (T) Codec.decoded(Codec.encoded(value));
        } catch (IOException | ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    /** An exception that prints like another one. */
    private static final class Imitation extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Imitation(String text) {
            super(text);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString")
        public String toString() {
            return String.valueOf(getMessage());
        }
    }
}
