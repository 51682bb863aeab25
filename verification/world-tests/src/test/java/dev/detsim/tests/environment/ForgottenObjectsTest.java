package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * What a program has forgotten dies with its process: nothing is finalized or cleaned for a world that is over. It would be outside, where
 * the file that such code deletes is a real one.
 */
@Tag("slow")
class ForgottenObjectsTest {
    private static final int MOST_WORLDS = 50;
    private static final int ROUNDS = 5;
    private static final Cleaner CLEANER = Cleaner.create();
    static final List<Named<Function<AtomicInteger, Object>>> KINDS = List.of(
            Named.of("finalizer", Finalized::new),
            Named.of("cleaner", cleaned(CLEANER)));

    @ParameterizedTest
    @FieldSource("KINDS")
    void areLeftAloneAfterTheWorld(Function<AtomicInteger, Object> make) throws InterruptedException {
        AtomicInteger told = new AtomicInteger();
        Object[] made = new Object[1];
        Simulator.seed(1).run(_ -> made[0] = make.apply(told));
        WeakReference<?> forgotten = forget(made);
        // The carrier of the world knows it until it has another one, which may not be the next.
        for (int next = 0; next < MOST_WORLDS && forgotten.get() != null; next++) {
            Simulator.seed(next).run(_ -> {});
            System.gc();
        }
        assertThat(forgotten.get()).isNull();
        // The queue of what the collector has found is last in, first out.
        for (int round = 0; round < ROUNDS; round++) {
            tellOutside(make);
        }
        assertThat(told).hasValue(0);
    }

    /** Returns when an object of the same kind that no world has made has been told of. */
    private static void tellOutside(Function<AtomicInteger, Object> make) throws InterruptedException {
        AtomicInteger told = new AtomicInteger();
        // An interpreted frame keeps what any of its variables has held.
        Object[] made = {make.apply(told)};
        made[0] = null;
        synchronized (told) {
            while (told.get() == 0) {
                System.gc();
                told.wait(10);
            }
        }
    }

    private static WeakReference<?> forget(Object[] made) {
        var forgotten = new WeakReference<>(made[0]);
        made[0] = null;
        return forgotten;
    }

    /** The cleaner is older than the world, so that its thread is a real one. */
    private static Function<AtomicInteger, Object> cleaned(Cleaner cleaner) {
        return told -> {
            Object object = new Object();
            cleaner.register(object, () -> tell(told));
            return object;
        };
    }

    private static void tell(AtomicInteger told) {
        synchronized (told) {
            told.incrementAndGet();
            told.notifyAll();
        }
    }

    /** Tells that it was finalized. */
    private static final class Finalized {
        private final AtomicInteger told;

        Finalized(AtomicInteger told) {
            this.told = told;
        }

        @Override
        @SuppressWarnings({"deprecation", "removal", "Finalize"})
        protected void finalize() {
            tell(told);
        }
    }
}
