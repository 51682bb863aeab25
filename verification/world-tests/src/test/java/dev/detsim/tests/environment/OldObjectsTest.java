package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An object that is older than a world hashes to what it hashes to in any world, whichever asks first. */
@Tag("slow")
class OldObjectsTest {
    private static final String NAMELESS = "nameless";
    private static List<String> forwards;
    private static List<String> backwards;

    @BeforeAll
    static void runInBothOrders() throws Exception {
        forwards = Child.run(OldObjects.class, "1", "2");
        backwards = Child.run(OldObjects.class, "2", "1");
    }

    @Test
    void theSeedThatRanBeforeIsNotSeenInHashes() {
        assertThat(named(forwards)).hasSize(2 * OldObjects.inWorld(1, handed()).size());
        assertThat(named(backwards)).containsExactlyInAnyOrderElementsOf(named(forwards));
    }

    private static OldObjects.Handed handed() {
        return new OldObjects.Handed(null);
    }

    /** The must-fail twin, and the limit of the rule: nothing tells that an object is old if no way to it is followed. */
    @Test
    void anObjectThatNothingNamesKeepsTheHashOfTheFirstSeed() {
        assertThat(nameless(backwards)).hasSize(2).doesNotContainAnyElementsOf(nameless(forwards));
    }

    private static List<String> named(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith("seed ") && !line.contains(NAMELESS)).toList();
    }

    private static List<String> nameless(List<String> lines) {
        return lines.stream().filter(line -> line.contains(NAMELESS)).toList();
    }

    @Test
    void allSeedsSeeTheSameHashOfASharedObjectButNotOfANewOne() {
        OldObjects.Handed handed = handed();
        List<String> first = OldObjects.inWorld(11, handed);
        List<String> second = OldObjects.inWorld(12, handed);
        assertThat(second.stream().filter(line -> !line.startsWith("new")))
                .containsExactlyElementsOf(first.stream().filter(line -> !line.startsWith("new")).toList());
        assertThat(second.stream().filter(line -> line.startsWith("new"))).hasSize(6)
                .doesNotContainAnyElementsOf(first);
        assertThat(OldObjects.inWorld(11, handed)).isEqualTo(first);
    }

    /** What a running world puts where others see it is its own: its hash does not tell whether another world began meanwhile. */
    @Test
    void aWorldNamesNothingThatARunningOneHasMade() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        List<Object> shared = new CopyOnWriteArrayList<>();
        int alone = hashOfShared(shared, lock);
        Future<Integer> disturbed;
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            lock.lock();
            try {
                disturbed = pool.submit(() -> hashOfShared(shared, lock));
                while (!lock.hasQueuedThreads()) {
                    Thread.onSpinWait();
                }
                World.run(2, sim -> shared.getLast());
            } finally {
                lock.unlock();
            }
        }
        assertThat(disturbed.get()).isEqualTo(alone);
    }

    /** The hash of an object that a world makes, shows to others, and asks for once it has the lock. */
    private static int hashOfShared(List<Object> shared, ReentrantLock lock) {
        int[] hash = new int[1];
        World.run(1, sim -> {
            Object own = new Object();
            shared.add(own);
            lock.lock();
            lock.unlock();
            hash[0] = System.identityHashCode(own);
        });
        return hash[0];
    }
}
