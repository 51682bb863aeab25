package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.explain.shrink.Reducer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Enough delay makes any timeout expire. A minimal plan must therefore pass once the bug is fixed. */
@Tag("slow")
class ShrunkDelaysTest {
    private static final int ITEMS = 500;
    private static final int RUNS_PER_FAILURE = 150;

    @TempDir
    Path directory;

    /** Both versions make the same accesses, so that a plan delays them alike. The broken one times out after four lost updates. */
    private static void awaitItems(boolean isFixed) throws InterruptedException {
        var racy = new AtomicInteger();
        var exact = new AtomicInteger();
        var done = new CountDownLatch(1);
        Runnable worker = () -> {
            for (int i = 0; i < ITEMS; i++) {
                int racyCount = racy.get() + 1;
                racy.set(racyCount);
                int exactCount = exact.incrementAndGet();
                if ((isFixed ? exactCount : racyCount) >= 2 * ITEMS - 3) {
                    done.countDown();
                }
                LockSupport.parkNanos(ThreadLocalRandom.current().nextInt(900_000));
            }
        };
        Thread.ofPlatform().start(worker);
        Thread.ofPlatform().start(worker);
        assertThat(done.await(800, TimeUnit.MILLISECONDS)).isTrue();
    }

    private static RunResult run(RunOptions options, boolean isFixed) {
        return Worlds.run(options, _ -> awaitItems(isFixed));
    }

    @ParameterizedTest
    @EnumSource(value = Delays.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void theMinimalPlanOfATimeoutPassesWithoutTheBug(Delays delays) throws IOException {
        int shrunk = 0;
        for (int seed = 0; seed < 60; seed++) {
            var options = RunOptions.of(PlanText
                    .parse("format 9\nseed %d\ndelays %s".formatted(seed, delays.name().toLowerCase(Locale.ROOT))));
            Path file = directory.resolve(seed + ".plan");
            var original = run(options.planWrittenTo(file.toString()), false);
            // Delays.ALWAYS can pause a process for longer than the timeout.
            if (!original.passed() && run(options, true).passed()) {
                String minimal = shrink(original, Files.readString(file));
                assertThat(run(RunOptions.of(PlanText.parse(minimal)), true).failure()).as(minimal).isEmpty();
                shrunk++;
            }
        }
        assertThat(shrunk).isGreaterThanOrEqualTo(20);
    }

    private static String shrink(RunResult failed, String planText) {
        var runs = new AtomicInteger();
        Reducer.Runner runner = (plan, recording) -> {
            runs.incrementAndGet();
            return run(recording.map(RunOptions.of(plan)::recorded).orElse(RunOptions.of(plan)), false);
        };
        return new Reducer(runner,
                (one, other) -> one.failure().map(Object::getClass).equals(other.failure().map(Object::getClass)),
                () -> runs.doubleValue() / RUNS_PER_FAILURE).shrink(failed, planText)
                .flatMap(found -> found.record().map(found::withCause)).orElseThrow().plan();
    }
}
