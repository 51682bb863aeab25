package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.lang.ref.WeakReference;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A world is garbage when it is over, whatever its program has left open: the JVM notes some of that in lists of its own. */
class CollectedWorldsTest {
    private static final int MOST_WORLDS = 50;
    private static final List<Named<Supplier<Object>>> LEFT_OPEN = List.of(
            Named.of("nothing", Object::new),
            Named.of("timer", Timer::new),
            Named.of("executor", CollectedWorldsTest::executor),
            Named.of("client", HttpClient::newHttpClient));

    @ParameterizedTest
    @FieldSource("LEFT_OPEN")
    void theGarbageCollectorFindsIt(Supplier<Object> open) {
        WeakReference<?> left = leave(open);
        // The carrier of the world knows it until it has another one, which may not be the next.
        for (int next = 0; next < MOST_WORLDS && left.get() != null; next++) {
            Simulator.seed(next).run(_ -> {});
            System.gc();
        }
        assertThat(left.get()).isNull();
    }

    private static Object executor() {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        executor.execute(() -> {});
        return executor;
    }

    private static WeakReference<?> leave(Supplier<Object> open) {
        Object[] left = new Object[1];
        Simulator.seed(1).run(_ -> left[0] = open.get());
        return new WeakReference<>(left[0]);
    }
}
