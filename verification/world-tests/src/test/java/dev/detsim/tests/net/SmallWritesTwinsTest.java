package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Two small writes, then a read: Nagle's rule holds the second write back until the first is acknowledged, and who answers puts
 * acknowledgements off for 40 ms.
 */
class SmallWritesTwinsTest {
    private static final int QUESTIONS = 5;

    @TwinTest
    void eachQuestionInTwoWritesWaits(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            ask(pair);
            seen.answer(millis(pair) >= QUESTIONS * 35);
        }
    }

    @Test
    void withoutDelayTheyGoAtOnce() {
        assertThat(undisturbed(pair -> {
            pair.here.setTcpNoDelay(true);
            ask(pair);
            assertThat(millis(pair)).isLessThan(5);
        }).failure()).isEmpty();
    }

    @Test
    void timeOutOf30MillisecondsIsFoundTooShort() {
        assertThat(undisturbed(pair -> {
            ask(pair);
            pair.here.setSoTimeout(30);
            Other server = Other.does(() -> answer(pair));
            try {
                ask(pair.here.getOutputStream()::write);
                pair.here.getInputStream().read();
            } finally {
                server.join();
            }
        }).failure()).containsInstanceOf(SocketTimeoutException.class);
    }

    private static RunResult undisturbed(Body body) {
        return Worlds.run(RunOptions.of(RunPlan.of(3).scheduled(
                new ThreadPlan(Optional.empty(), List.of(), Delays.NONE, Optional.empty(), Optional.empty()))), _ -> {
                    try (Pair pair = Pair.connected()) {
                        body.run(pair);
                    }
                });
    }

    private static long millis(Pair pair) throws IOException {
        long start = System.nanoTime();
        for (int i = 0; i < QUESTIONS; i++) {
            ask(pair);
        }
        return (System.nanoTime() - start) / 1_000_000;
    }

    private static void ask(Pair pair) throws IOException {
        ask(pair.here.getOutputStream()::write);
        answer(pair);
        assertThat(pair.here.getInputStream().read()).isEqualTo(1);
    }

    private static void ask(Output to) throws IOException {
        to.write(new byte[2]);
        to.write(new byte[2]);
    }

    private static void answer(Pair pair) throws IOException {
        assertThat(pair.there.getInputStream().readNBytes(4)).hasSize(4);
        pair.there.getOutputStream().write(1);
    }

    private interface Output {
        void write(byte[] bytes) throws IOException;
    }

    private interface Body {
        void run(Pair pair) throws Exception;
    }
}
