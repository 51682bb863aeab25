package dev.detsim.tests.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;

/** A thread has as much stack as it was made with. */
class StackSizeTwinsTest {
    private static final int DEEP = 200_000;

    private static int depth(int calls) {
        return calls == 0 ? 0 : 1 + depth(calls - 1);
    }

    private static String parse(int calls) {
        try {
            return "" + depth(calls);
        } catch (StackOverflowError e) {
            return "overflow";
        }
    }

    @TwinTest(seeds = 3)
    void aDeepRecursionNeedsALargeStack(Seen seen) throws InterruptedException {
        for (long size : new long[] {0, 512L << 20}) {
            Thread parser = new Thread(null, () -> seen.answer(size + " " + parse(DEEP)), "parser", size);
            parser.start();
            parser.join();
        }
    }

    /** It waits, is switched and pinned as any other one. */
    @TwinTest
    void threadsWithLargeStacksMeetOthers(Seen seen) throws InterruptedException {
        int[] turn = new int[1];
        Thread[] threads = new Thread[3];
        for (int i = 0; i < threads.length; i++) {
            int mine = i;
            threads[i] = new Thread(null, () -> take(turn, mine, seen), "t" + i, i * (8L << 20));
            threads[i].start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(turn[0]).isEqualTo(15);
    }

    private static void take(int[] turn, int mine, Seen seen) {
        for (int i = 0; i < 5; i++) {
            synchronized (turn) {
                while (turn[0] % 3 != mine) {
                    try {
                        turn.wait();
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                }
                seen.answer(mine);
                turn[0]++;
                turn.notifyAll();
            }
        }
    }
}
