package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.ProcessResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replay of a failing seed does not pass in silence after an edit that has only changed its run. */
@Tag("slow")
class LostFailureTest {
    private static final String CHANGED = "failed earlier and passes now, so its run has changed";

    @TempDir
    Path home;

    static class Seats {
        /** The edit stands for a debugging aid that reads shared state. */
        @Simulation(seeds = 200)
        void editKeepsTheBug() throws InterruptedException {
            var free = new AtomicInteger(1);
            sellTwice(free, Triggers.isEdited() ? () -> printAndBook(free) : () -> book(free));
        }

        @Simulation(seeds = 200)
        void editFixesTheBug() throws InterruptedException {
            var free = new AtomicInteger(1);
            sellTwice(free, Triggers.isEdited() ? () -> free.compareAndSet(1, 0) : () -> book(free));
        }

        /** It fails only if a logged programming error is to fail it. */
        @Simulation(seeds = 20)
        @SuppressWarnings("CatchAndPrintStackTrace") // The printed exception is the symptom.
        void needsAnOption() {
            if (!Triggers.isEdited()) {
                try {
                    var _ = new ArrayList<String>().get(0);
                } catch (IndexOutOfBoundsException e) {
                    e.printStackTrace();
                }
            }
        }

        private static void printAndBook(AtomicInteger free) {
            System.out.println(free.get() + " seats are free");
            if (free.get() > 0) {
                free.decrementAndGet();
            }
        }

        private static void book(AtomicInteger free) {
            if (free.get() > 0) {
                free.decrementAndGet();
            }
        }

        private static void sellTwice(AtomicInteger free, Runnable book) throws InterruptedException {
            var other = Thread.ofPlatform().start(book);
            book.run();
            other.join();
            assertThat(free).hasValue(0);
        }
    }

    /** Runs a sweep, and returns the replay of its failing seed. */
    private Build replayOfFailure(String test, String... options) throws Exception {
        var build = Build.of(home, Seats.class, test).with(options);
        String console = build.run().expect(test, FAILED).console();
        return build.with("seed=" + ProcessResult.found("seed (\\d+) failed", console));
    }

    @Test
    void thePlanBringsTheFailureBack() throws Exception {
        var replay = replayOfFailure("editKeepsTheBug", "corpus=" + home.resolve("corpus"));
        assertThat(replay.run().expect("editKeepsTheBug", FAILED).console()).doesNotContain(CHANGED);

        var edited = replay.with("disksTo=" + home.resolve("disks")).runEdited().expect("editKeepsTheBug", FAILED);
        assertThat(edited.console()).containsSubsequence(" passed", CHANGED, "-seed.plan fails", "reproduce: ");
    }

    @Test
    void aFixPassesThePlanToo() throws Exception {
        var edited = replayOfFailure("editFixesTheBug").runEdited().expect("editFixesTheBug", PASSED);
        assertThat(edited.console()).containsSubsequence(CHANGED, "-seed.plan ");
    }

    @Test
    void aPlanRunsOnlyWithTheOptionThatHasFailedItsSeed() throws Exception {
        var replay = Build.of(home, Seats.class, "needsAnOption").with("seed=0", "symptoms=fail");
        replay.run().expect("needsAnOption", FAILED);
        assertThat(replay.with("symptoms=notice").run().expect("needsAnOption", PASSED).console())
                .doesNotContain(CHANGED);
        assertThat(replay.runEdited().expect("needsAnOption", PASSED).console()).contains(CHANGED);
    }

    @Test
    void aSeedThatNeverFailedRunsNoPlan() throws Exception {
        var replay = Build.of(home, Seats.class, "editFixesTheBug").with("seed=1000000").runEdited();
        assertThat(replay.expect("editFixesTheBug", PASSED).console()).doesNotContain(CHANGED, "the plan");
    }
}
