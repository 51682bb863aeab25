package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.vm.Snapshot;
import dev.detsim.tests.kernel.SharedSection;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whoever holds a monitor of the JDK that all worlds share does not give way to others of its world. If it did, they could wait for
 * the monitor, and who gets it next would depend on whether another world waits for it, too.
 */
class SharedLocksTest {
    private static final int SEEDS = 4;

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(Feature.class)
    void theJdkHoldsNoneBetweenSteps(Feature feature) {
        assertThat(sharedAndHeld(feature::call)).isEmpty();
    }

    @Test
    void oneOfAProgramIsSeenToBeHeld() {
        assertThat(sharedAndHeld(() -> SharedSection.call(() -> {
            Thread.sleep(1);
            return 0;
        }))).hasSize(1).first().asString().contains(SharedSection.class.getName());
    }

    /** What the body held in several worlds whenever another thread ran, with the place where it did. */
    private static Set<String> sharedAndHeld(Callable<Object> body) {
        Map<Object, Long> held = new IdentityHashMap<>();
        Set<String> shared = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            long world = seed;
            Worlds.run(RunOptions.of(seed), sim -> beside(body, (monitor, place) -> {
                Long first = held.putIfAbsent(monitor, world);
                if (first != null && first != world) {
                    shared.add(monitor.getClass().getName() + " in " + place);
                }
            }));
        }
        return shared;
    }

    private interface Holding {
        void seen(Object monitor, StackTraceElement place);
    }

    /** The monitors of the thread that calls the body, looked at by another one at each chance. */
    private static void beside(Callable<Object> body, Holding holding) throws Exception {
        Thread watched = Thread.ofVirtual().start(() -> call(body));
        while (watched.isAlive()) {
            Snapshot now = Snapshot.of(watched);
            for (int depth = 0; now != null && depth < now.stack().length; depth++) {
                for (Object monitor : now.ownedAt(depth)) {
                    holding.seen(monitor, now.stack()[depth]);
                }
            }
            Thread.yield();
        }
    }

    private static void call(Callable<Object> body) {
        try {
            body.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
