package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.check.Outcome;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.BankWorkload;
import dev.detsim.workload.LockWorkload;
import dev.detsim.workload.ObjectWorkload;
import dev.detsim.workload.UniqueIdWorkload;
import dev.detsim.workload.Workload;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Results are compared by their content. Neither an invalid result nor a failed assertion is an unknown outcome. */
class ResultsTest {
    private record Box(Object content) {
    }

    private record Named(String name, Object ignored) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Named named && name.equals(named.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    @SuppressWarnings({"EqualsHashCode", "overrides"}) // The missing hashCode is what is tested.
    private static final class WithoutHash {
        private final long number;

        WithoutHash(long number) {
            this.number = number;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof WithoutHash that && number == that.number;
        }
    }

    static String outcome(SimBody body) {
        return Simulator.seed(0).result(body).failure().map(Throwable::toString).orElse("passed");
    }

    private static String ids(LongFunction<Object> id) {
        var next = new AtomicLong();
        return outcome(
                sim -> new UniqueIdWorkload(client -> () -> id.apply(next.incrementAndGet())).operations(10).run(sim));
    }

    static Stream<LongFunction<Object>> shapes() {
        var shared = new Object();
        var calls = new AtomicInteger();
        return Stream.of(n -> new Box(new long[] {n}), n -> List.of(new long[] {n}), n -> new long[][] {{n}},
                n -> Optional.of(new long[] {n}), n -> Map.of(new long[] {1}, new long[] {n}),
                n -> Map.entry("", new long[] {n}),
                n -> Set.of(new Box(new Box(Arrays.asList(null, new long[] {n})))),
                n -> new Box(new ArrayDeque<>(List.of(n))),
                n -> List.of(shared, n), n -> new Named("" + n, new byte[calls.incrementAndGet()]), WithoutHash::new,
                n -> new Box(List.of(new WithoutHash(n))));
    }

    @ParameterizedTest
    @MethodSource("shapes")
    void nestedValuesAreComparedByContent(LongFunction<Object> shape) {
        assertThat(ids(shape)).isEqualTo("passed");
        assertThat(ids(n -> shape.apply(n % 20))).contains("duplicate: ");
        assertThat(counter(0, shape)).isEqualTo("passed");
        assertThat(counter(1, shape)).contains("not linearizable: ");
    }

    private static String counter(long start, LongFunction<Object> shape) {
        return outcome(sim -> new ObjectWorkload<>(new AtomicLong(start), AtomicLong::new)
                .operation("next", counter -> shape.apply(counter.incrementAndGet())).run(sim));
    }

    @Simulation(seeds = 1, races = "off")
    void aRecordWithALiveViewIsCopiedAndKeepsItsType(Sim sim) throws Exception {
        var history = new ObjectWorkload<List<Integer>>(new ArrayList<>(), ArrayList::new)
                .operation("add", (list, element) -> {
                    list.add(element);
                    return new Box(list);
                }).clients(1).run(sim);

        assertThat(history.operations()).allMatch(
                each -> each.outcome() instanceof Outcome.Returned<?> returned && returned.output() instanceof Box);
    }

    @Test
    void idsThatCanNeverBeEqualAreRejected() {
        assertThat(ids(_ -> new Box(new Object())))
                .contains("[java.lang.Object], which has no equals");
    }

    @Test
    @SuppressWarnings("NullAway") // The clients break their contracts.
    void aNullResultFails() {
        var calls = new AtomicLong();
        assertThat(ids(n -> n % 2 == 0 ? null : n)).contains("next() returned [null]");
        assertThat(outcome(sim -> new BankWorkload(2, 10, client -> new BankWorkload.Client() {
            @Override
            public void transfer(int from, int to, long amount) {
            }

            @Override
            public List<Long> balances() {
                return Arrays.asList(10L, calls.incrementAndGet() == 3 ? null : 10L);
            }
        }).run(sim))).contains("balances() returned [null] at index 1");
        assertThat(outcome(sim -> RecoveryTest.set(stored -> sim.now().toSeconds() < 5 ? null : stored).run(sim)))
                .contains("read() returned [null]");
        assertThat(outcome(sim -> RecoveryTest.lists(list -> list.isEmpty() ? null : list).run(sim)))
                .containsPattern("read\\(k\\d\\) returned \\[null]");
    }

    static Stream<Function<Throwable, Exception>> wrappers() {
        return Stream.of(ExecutionException::new, cause -> new IOException(new CompletionException(cause)), cause -> {
            var outer = new IOException();
            outer.addSuppressed(new IOException(outer));
            outer.addSuppressed(cause);
            return outer;
        }, cause -> {
            var first = new SQLException();
            first.setNextException(new SQLException(cause));
            return first;
        });
    }

    @ParameterizedTest
    @MethodSource("wrappers")
    void aWrappedAssertionFailsWhereverItIsThrown(Function<Throwable, Exception> wrapper) {
        for (String place : List.of("connect", "tryLock", "unlock", "close")) {
            assertThat(outcome(sim -> throwingOnce(place, wrapper.apply(new AssertionError("own check"))).run(sim)))
                    .as(place).contains("own check");
            assertThat(outcome(sim -> throwingOnce(place, wrapper.apply(new IOException())).run(sim))).as(place)
                    .isEqualTo("passed");
        }
        assertThat(outcome(sim -> new ObjectWorkload<>("", String::new).action("check", _ -> {
            throw wrapper.apply(new AssertionError("own check"));
        }).run(sim))).contains("own check");
    }

    /** The first acquire always throws, so the first release is the one that cleans up after it. */
    private static Workload<?, ?, ?> throwingOnce(String place, Exception exception) {
        var reached = new ConcurrentSkipListSet<String>();
        class Lock implements LockWorkload.Client {
            Lock() throws Exception {
                reach("connect");
            }

            private void reach(String method) throws Exception {
                if (reached.add(method) && (method.equals(place) || method.equals("tryLock"))) {
                    throw method.equals(place) ? exception : new IOException("reset");
                }
            }

            @Override
            public boolean tryLock() throws Exception {
                reach("tryLock");
                return true;
            }

            @Override
            public void unlock() throws Exception {
                reach("unlock");
            }

            @Override
            public void close() throws Exception {
                reach("close");
            }
        }
        return new LockWorkload(client -> new Lock()).clients(1).operations(5);
    }

    @Test
    void aHandlerForUncaughtExceptionsCannotHideAnAssertion() {
        assertThat(ids(n -> {
            Thread.setDefaultUncaughtExceptionHandler((_, _) -> {
            });
            assertThat(n).as("own check").isNotEqualTo(5);
            return n;
        })).contains("own check");
    }
}
