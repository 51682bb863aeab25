package dev.detsim.tests.points;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.detsim.Simulator;
import dev.detsim.tests.twin.TwinTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A thread can see the last write of a function before the atomic variable or collection that called it continues. */
class CallbacksTest {
    static final class Shared {
        final AtomicInteger small = new AtomicInteger();
        final AtomicLong large = new AtomicLong();
        final AtomicReference<Integer> reference = new AtomicReference<>(0);
        final Map<Integer, Integer> map = new ConcurrentHashMap<>();
        final ConcurrentLinkedQueue<Integer> queue = new ConcurrentLinkedQueue<>(List.of(1));
        volatile boolean isWritten;

        int write() {
            isWritten = true;
            return 1;
        }
    }

    record Update(Consumer<Shared> call, Predicate<Shared> isDone) {
    }

    static Stream<Named<Update>> updates() {
        return Stream.of(
                named("update an int", new Update(s -> s.small.updateAndGet(_ -> s.write()), s -> s.small.get() == 1)),
                named("accumulate an int",
                        new Update(s -> s.small.accumulateAndGet(0, (_, _) -> s.write()), s -> s.small.get() == 1)),
                named("update a long", new Update(s -> s.large.updateAndGet(_ -> s.write()), s -> s.large.get() == 1)),
                named("accumulate a long",
                        new Update(s -> s.large.accumulateAndGet(0, (_, _) -> s.write()), s -> s.large.get() == 1)),
                named("update a reference",
                        new Update(s -> s.reference.updateAndGet(_ -> s.write()),
                                s -> Integer.valueOf(1).equals(s.reference.get()))),
                named("accumulate a reference",
                        new Update(s -> s.reference.accumulateAndGet(0, (_, _) -> s.write()),
                                s -> Integer.valueOf(1).equals(s.reference.get()))),
                named("computeIfAbsent",
                        new Update(s -> s.map.computeIfAbsent(1, _ -> s.write()), s -> s.map.containsKey(1))),
                named("compute", new Update(s -> s.map.compute(1, (_, _) -> s.write()), s -> s.map.containsKey(1))),
                named("removeIf", new Update(s -> s.queue.removeIf(_ -> s.write() == 1), s -> s.queue.isEmpty())));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("updates")
    @SuppressWarnings("ThreadPriorityCheck") // The yield only lets the update run.
    void seedsReachBothOrders(Update update) {
        var seen = new TreeSet<Boolean>();
        for (int seed = 0; seed < 200; seed++) {
            Simulator.seed(seed).run(_ -> {
                var shared = new Shared();
                var updater = Thread.ofPlatform().start(() -> update.call().accept(shared));
                while (!shared.isWritten) {
                    Thread.yield();
                }
                seen.add(update.isDone().test(shared));
                updater.join();
                assertThat(shared).matches(update.isDone());
            });
        }
        assertThat(seen).containsExactly(false, true);
    }

    /** The map outlives the first run, as the JDK's own caches do. */
    @Test
    void aFunctionWithoutAccessesGetsNoPoint() {
        for (int seed = 0; seed < 100; seed++) {
            var cache = new ConcurrentHashMap<Integer, Integer>();
            assertThat(hashOfLookups(seed, cache)).as("seed %d", seed).isEqualTo(hashOfLookups(seed, cache));
        }
    }

    private static long hashOfLookups(int seed, Map<Integer, Integer> cache) {
        return Simulator.seed(seed).run(_ -> {
            var other = Thread.ofPlatform().start(() -> cache.computeIfAbsent(1, key -> key));
            cache.computeIfAbsent(2, key -> key);
            other.join();
        }).hash();
    }

    @TwinTest
    void theHooksAreHiddenFromStackTraces() {
        var callers = new ArrayList<String>();
        new ConcurrentSkipListMap<>(Map.of(1, 1))
                .forEach((_, _) -> callers.add(new Throwable().getStackTrace()[1].getMethodName()));
        new ConcurrentLinkedQueue<>(List.of(1))
                .forEach(_ -> callers.add(new Throwable().getStackTrace()[1].getMethodName()));
        assertThat(callers).containsExactly("forEach", "forEachFrom");
    }
}
