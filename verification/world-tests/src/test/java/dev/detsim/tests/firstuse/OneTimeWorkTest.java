package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.api.Detsim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.RewriteGaps;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import java.awt.EventQueue;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Work that a JVM does once neither initializes a class for the running process, nor takes virtual time. */
class OneTimeWorkTest {
    private static final AtomicInteger DRIVERS = new AtomicInteger();

    private static class Outer extends Event {
        static final Inner INNER = new Inner();
    }

    private static class Inner extends Event {
        static final long LOADED_AT = System.nanoTime();
    }

    private static class Driver {
        static {
            DRIVERS.incrementAndGet();
        }
    }

    @Test
    void anEventClassIsInitializedInsideTheSimulation() {
        SimBody body = _ -> {
            FlightRecorder.isAvailable();
            long before = System.nanoTime();
            Outer.INNER.commit();
            assertThat(Inner.LOADED_AT).isBetween(before, System.nanoTime());
        };
        assertThat(Simulator.seed(0).run(body).nanos()).isEqualTo(Simulator.seed(0).run(body).nanos());
    }

    private static class Counted extends Event {
        static int countedEvents;
    }

    @Tag("slow")
    @Test
    void aLoadedEventClassDoesNotPreventRecording() {
        SimBody body = _ -> {
            new Counted().commit();
            assertThat(++Counted.countedEvents).isOne();
        };
        Simulator.seed(0).run(body);
        var watch = new Watch(List.of(Counted.class.getName() + ".countedEvents"), List.of());

        assertThat(Worlds.run(RunOptions.of(0).recorded(RecordingPlan.WHOLE.watching(watch)), body).failure())
                .isEmpty();
        assertThat(RewriteGaps.all()).anyMatch(gap -> gap.endsWith(Counted.class.getName()));
    }

    @Test
    void aProgramsOwnRealCallStillInitializesAClass() {
        Simulator.seed(0).run(sim -> {
            WorldAccess.of(sim).call(() -> Class.forName(Driver.class.getName()));
            assertThat(DRIVERS).hasValue(1);
        });
        Simulator.seed(0).run(_ -> {
            Detsim.escape("load a driver", () -> Class.forName(Driver.class.getName()));
            assertThat(DRIVERS).hasValue(1);
        });
    }

    /** Defined by a loader that is older than the run, so its initializer runs only once like those of the JDK. */
    static class UsesThreadState {
        static {
            ThreadLocalRandom.current().nextInt();
            new ConcurrentSkipListSet<>(List.of(1, 2)).clear();
            var _ = Thread.currentThread().isAlive();
        }
    }

    @Test
    void aSharedInitializerLeavesItsThreadAsItWas() throws Exception {
        try (var file = getClass().getResourceAsStream("OneTimeWorkTest$UsesThreadState.class")) {
            Class<?> shared = new ClassLoader(null) {
                Class<?> define(byte[] bytes) {
                    return defineClass(null, bytes, 0, bytes.length);
                }
            }.define(file.readAllBytes());
            SimBody initialize = _ -> Class.forName(shared.getName(), true, shared.getClassLoader());
            assertThat(threadStateAfter(initialize)).isEqualTo(threadStateAfter(initialize));
        }
    }

    /** The JVM creates a proxy class once, in real mode, and asks its loader for the interface. */
    @Test
    void theJvmsOwnWorkLeavesItsThreadAsItWas() {
        var loader = new ClassLoader() {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                if (name.equals(Runnable.class.getName())) {
                    ThreadLocalRandom.current().nextInt();
                }
                return super.loadClass(name);
            }
        };
        SimBody link = _ -> Proxy.newProxyInstance(loader, new Class<?>[] {Runnable.class}, (_, _, _) -> 0);
        assertThat(threadStateAfter(link).getFirst()).isEqualTo(threadStateAfter(link).getFirst());
    }

    /** Returns a random number, the cost of filling a skip list, and the time of a polling loop. */
    private static List<Long> threadStateAfter(SimBody work) {
        var state = new ArrayList<Long>();
        Simulator.seed(0).run(sim -> {
            work.run(sim);
            var comparisons = new AtomicInteger();
            var set = new ConcurrentSkipListSet<Integer>((a, b) -> {
                comparisons.incrementAndGet();
                return a.compareTo(b);
            });
            for (int i = 0; i < 11_000 && Thread.currentThread().isAlive(); i++) {
                set.add(i % 100);
            }
            assertThat(set).hasSize(100);
            state.addAll(List.of(ThreadLocalRandom.current().nextLong(), comparisons.longValue(), System.nanoTime()));
        });
        return state;
    }

    @Test
    void aProgramsOwnRealCallsGetNewRandomNumbers() {
        Simulator.seed(0).run(sim -> {
            var random = ThreadLocalRandom.current();
            assertThat(List.<Long>of(WorldAccess.of(sim).call(random::nextLong),
                    Detsim.escape("a name", () -> random.nextLong()), random.nextLong())).doesNotHaveDuplicates();
        });
    }

    /** The first use of AWT or of image I/O creates the JVM's event queue. */
    @Test
    void creatingAnEventQueueTakesNoTime() {
        assertThat(Simulator.seed(0).run(_ -> new EventQueue()).nanos())
                .isEqualTo(Simulator.seed(0).run(_ -> {}).nanos());
    }
}
