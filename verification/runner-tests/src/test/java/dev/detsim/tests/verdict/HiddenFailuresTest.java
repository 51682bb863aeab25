package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A hang, a fallback or a shared name does not hide a failure of a plain test. */
@SharesJvms
class HiddenFailuresTest {
    @TempDir
    Path home;

    static class HangsInAContainer {
        @TestFactory
        Stream<DynamicContainer> nested() {
            return Stream.of(dynamicContainer("outer",
                    Stream.of(dynamicContainer("inner", Stream.of(dynamicTest("hangs", new Semaphore(0)::acquire))))));
        }
    }

    static class HangsInItsTeardown {
        @AfterEach
        void stop() throws InterruptedException {
            new Semaphore(0).acquire();
        }

        @Test
        void works() {
            assertFalse(Triggers.isEdited());
        }
    }

    static class HangsInTheFirstRow {
        @ParameterizedTest
        @ValueSource(ints = {0, 1})
        void rows(int permits) throws InterruptedException {
            new Semaphore(permits).acquire();
        }
    }

    abstract static class Contract {
        abstract boolean isBroken();

        @Nested
        class Empty {
            @Test
            void works() {
                assertFalse(isBroken());
            }
        }
    }

    static class Broken extends Contract {
        @Override
        boolean isBroken() {
            return true;
        }
    }

    static class BreaksLater extends Contract {
        @Override
        boolean isBroken() {
            return Triggers.isEdited();
        }
    }

    static class RefusedThenFails {
        @Test
        void works() throws Exception {
            assertFalse(Triggers.seed() == 0 ? Triggers.startProcess() != 0 : Triggers.seed() == 1);
        }
    }

    static class SkippedLater {
        @Test
        void works() {
            assumeFalse(Triggers.isEdited());
            assertFalse(Triggers.seed() == 1);
        }
    }

    static class NumberedFields {
        int slot1;
        int slot2;

        @Test
        void races() throws InterruptedException {
            Triggers.inTwoThreads(Triggers.isEdited() ? () -> slot2++ : () -> slot1++);
        }
    }

    static class LockOrder {
        final Object monitor = new Object();
        final ReentrantLock lock = new ReentrantLock();
        int count;

        @Test
        @SuppressWarnings("LockNotBeforeTry")
        void deadlocks() throws InterruptedException {
            lock.lock();
            Thread.ofPlatform().start(() -> {
                synchronized (monitor) {
                    lock.lock();
                }
            });
            Thread.sleep(1000);
            if (Triggers.isEdited()) {
                synchronized (monitor) {
                    count--;
                }
            }
            synchronized (monitor) {
                count++;
            }
        }
    }

    @Test
    @Tag("slow")
    void anEntryForADeadlockAtAMonitorAlsoMatchesCompiledCode() throws Exception {
        var accepted = plain(LockOrder.class).with("delays=none").acceptingFailures();
        var compiled = List.of("-Xbatch", "-XX:TieredStopAtLevel=1",
                "-XX:CompileCommand=CompileThresholdScaling,*LockOrder::*,0.01");
        accepted.with("seeds=30").runInChildJvm(compiled).expectStatus(0);
        accepted.runEdited().expectStatus(1);
    }

    @Test
    void aHangInADynamicContainerFailsItsTest() throws Exception {
        assertThat(plain(HangsInAContainer.class).run().expectStatus(1).junit()).singleElement().asString()
                .contains(".nested").endsWith("FAILED");
    }

    @Test
    void aKnownHangOfTheTeardownHidesNoFailureOfTheTest() throws Exception {
        failsOnlyAfterTheEdit(plain(HangsInItsTeardown.class));
    }

    @Test
    void anEntryForAnInheritedTestExcusesOneSubclass() throws Exception {
        failsOnlyAfterTheEdit(plain(Broken.class, BreaksLater.class));
    }

    @Test
    @Tag("slow")
    void anEntryForARaceExcusesOneField() throws Exception {
        failsOnlyAfterTheEdit(plain(NumberedFields.class).with("races=fail", "seeds=1"));
    }

    @Test
    void theRowsAfterAKnownHangAreListedAsNotRun() throws Exception {
        assertThat(plain(HangsInTheFirstRow.class).acceptingFailures().run().expectStatus(0)
                .section(BuildResult.INCOMPLETE))
                .singleElement().asString().contains("later invocation");
    }

    @Test
    void aRefusalInOneShardHidesNoFailureInAnother() throws Exception {
        var build = plain(RefusedThenFails.class).with("shards=2", "results=" + home.resolve("results"));
        build.with("shard=0").run().expectStatus(0);
        build.with("shard=1").run().expectStatus(0);
        build.with("shard=merge").run().expect("works", Verdict.FAILED);
    }

    @Test
    void aSkippedTestVerifiesNoFix() throws Exception {
        var build = plain(SkippedLater.class);
        var after = build.with("prove=" + build.run().reportFile()).runEdited();
        assertThat(after.disagreements("works", Verdict.ABORTED)).isEmpty();
        assertThat(after.expectStatus(1).console()).contains("the fix is not verified").doesNotContain("now pass");
    }

    /** Users keep these lines, so neither they nor the failing lines of the samples may change. */
    @Test
    void identifiersStayTheSameInEveryRelease() throws Exception {
        var build = plain(Broken.class, HangsInTheFirstRow.class);
        var entries = build.withBaseline(List.of()).run().newEntries();
        assertThat(entries).map(entry -> entry.substring(entry.lastIndexOf(' ') + 1))
                .containsExactly("1cb03e27b2c4-undisturbed", "ce928b3ba09d-undisturbed");
        build.withBaseline(entries.stream().map(entry -> entry.replace("-undisturbed", "")).toList()).run()
                .expectStatus(0);
    }

    @Test
    void theIdentifierThatEarlierReleasesGaveAHangStillExcusesIt() throws Exception {
        var build = plain(HangsInTheFirstRow.class);
        String entry = build.withBaseline(List.of()).run().newEntries().getFirst();

        build.withBaseline(List.of(entry.replaceFirst("\\S+$", "123e1a4fa91a"))).run().expectStatus(0);
    }

    private static void failsOnlyAfterTheEdit(Build build) throws Exception {
        var accepted = build.acceptingFailures();
        accepted.run().expectStatus(0);
        accepted.runEdited().expectStatus(1);
    }

    private Build plain(Class<?>... types) {
        return Build.of(home, Stream.of(types).map(Class::getName).toList()).with("all=true", "seeds=2");
    }
}
