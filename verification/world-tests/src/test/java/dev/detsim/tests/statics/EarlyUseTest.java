package dev.detsim.tests.statics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A static initializer hands code of its own class to another thread. That thread waits exactly where the JVM would make it wait. */
@SuppressWarnings({"ClassInitializationDeadlock", "ThreadPriorityCheck"}) // The deadlocks and the yields are the subject.
class EarlyUseTest {
    static <T> T inAnotherThread(Callable<T> task) {
        var future = new FutureTask<>(task);
        Thread.ofPlatform().daemon().start(future);
        try {
            return future.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    static final class Lambda {
        static final Object VALUE = inAnotherThread(() -> "value");
    }

    interface InInterface {
        Object VALUE = inAnotherThread(() -> "value");
    }

    static final class Reference {
        static final Object VALUE = inAnotherThread(Reference::compute);

        private static Object compute() {
            return "value";
        }
    }

    static final class Construction {
        static final Object VALUE = inAnotherThread(Construction::new);

        private Construction() {
        }
    }

    static final class Anonymous {
        static final Object VALUE = inAnotherThread(new Callable<>() {
            @Override
            public Object call() {
                return compute();
            }
        });

        private static Object compute() {
            return "value";
        }
    }

    /** All processes share the array, so no holder is needed to read it. */
    static class SharedField implements Callable<Object> {
        private static final int[] TABLE = {1, 2};
        static final Object VALUE = inAnotherThread(new SharedField());

        @Override
        public Object call() {
            return TABLE[0];
        }
    }

    static class InheritedField {
        static final Integer LIMIT = 7;
        static final Object VALUE = inAnotherThread(new Heir());
    }

    static final class Heir extends InheritedField implements Callable<Object> {
        @Override
        public Object call() {
            return LIMIT;
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Lambda.class, InInterface.class, Reference.class, Construction.class, Anonymous.class,
        SharedField.class, InheritedField.class, EarlyPrivateCall.class})
    void waitingForSuchAThreadIsADeadlock(Class<?> type) {
        RunResult onTest = Simulator.seed(0).result(_ -> Class.forName(type.getName()));
        RunResult onNode = Simulator.seed(0).result(
                sim -> sim.node("n").main(() -> Thread.currentThread().join()).start()
                        .call(() -> Class.forName(type.getName())));

        assertThat(List.of(onTest, onNode)).allSatisfy(run -> assertThat(run.failure().orElseThrow())
                .isInstanceOf(DeadlockError.class).hasMessageContaining("the static initializer of " + type.getName()));
    }

    /** An instance method, a constant and a reference to a method of the JDK need no initialized class. */
    static final class Harmless {
        static final String CONSTANT = "constant";
        static final List<Object> VALUES = List.of(inAnotherThread(new Harmless()::name),
                inAnotherThread(new AtomicInteger()::incrementAndGet), inAnotherThread(new Harmless().task()));

        private String name() {
            return CONSTANT;
        }

        @SuppressWarnings("UnnecessaryLambda")
        private Callable<Object> task() {
            return () -> name() + " in a lambda";
        }
    }

    @TwinTest(seeds = 3)
    void otherCodeRunsDuringTheInitializer(Seen seen) {
        seen.answer(Harmless.VALUES);
    }

    static final class Background {
        static final FutureTask<Integer> TASK;

        static {
            var steps = new ArrayList<String>();
            TASK = new FutureTask<>(() -> count(steps));
            Thread.ofPlatform().start(TASK);
            for (int i = 0; i < 3; i++) {
                Thread.yield();
                steps.add("step");
            }
        }
    }

    static int count(List<String> steps) {
        return steps.size();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3, 4})
    void aLambdaThatNoThreadWaitsForRunsAfterTheInitializer(long seed) {
        Simulator.seed(seed).run(_ -> assertThat(Background.TASK.get()).isEqualTo(3));
    }

    static final class Marking {
        static {
            System.setProperty("mark", "set");
        }

        static Supplier<String> reader() {
            return () -> System.getProperty("mark", "unset");
        }
    }

    @Test
    void aLambdaDoesNotInitializeItsClassInAnotherProcess() {
        Simulator.seed(0).run(sim -> {
            Supplier<String> mark = Marking.reader();
            assertThat(mark.get()).isEqualTo("set");
            assertThat(sim.node("n").main(() -> Thread.sleep(1_000)).start().call(mark::get)).isEqualTo("unset");
        });
    }
}
