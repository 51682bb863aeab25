package dev.detsim.tests.exhaustive;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.ObjectWorkload;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;

/** The programs of {@link ScenarioSearchTest}. */
class ObjectPrograms {
    private static final String SEARCH = "schedules:10m";

    /** Lets each call see what the others have done meanwhile. */
    private static final class Probe {
        final AtomicInteger started = new AtomicInteger();
        final AtomicInteger finished = new AtomicInteger();
    }

    /** Runs calls whose result is wrong if a condition holds, but only in small scenarios. The condition gets the number of the call, from 1. */
    private static void wrongIf(Sim sim, int perClient, BiPredicate<Probe, Integer> condition) throws Exception {
        boolean hasBug = WorldAccess.of(sim).scenario(0) > 0;
        new ObjectWorkload<>(new Probe(), Probe::new).operation("call", probe -> {
            boolean isWrong = condition.test(probe, probe.started.incrementAndGet());
            probe.finished.incrementAndGet();
            return hasBug && isWrong;
        }).operations(perClient).run(sim);
    }

    @Simulation(seeds = 1, enumerate = SEARCH)
    void needsFourCallsDuringOne(Sim sim) throws Exception {
        wrongIf(sim, 6, (probe, number) -> probe.started.get() >= number + 4);
    }

    @Simulation(seeds = 1, enumerate = SEARCH)
    void needsThreeThreads(Sim sim) throws Exception {
        wrongIf(sim, 1, (probe, number) -> number - probe.finished.get() == 3);
    }

    @Simulation(seeds = 1, enumerate = SEARCH)
    void needsALongPreparation(Sim sim) throws Exception {
        wrongIf(sim, 6, (probe, number) -> number == 17 && probe.started.get() > number);
    }

    /** The seed's scenario has too many schedules for its first job, and only a late one fails. */
    @Simulation(seeds = 1, enumerate = SEARCH)
    void failsInAPostponedJob(Sim sim) throws Exception {
        if (WorldAccess.of(sim).scenario(1) == 0) {
            var order = new AtomicInteger();
            var threads = new Thread[4];
            for (int i = 0; i < threads.length; i++) {
                int digit = i + 1;
                threads[i] = Thread.ofPlatform().start(() -> order.set(10 * order.get() + digit));
            }
            for (var thread : threads) {
                thread.join();
            }
            assertNotEquals(4321, order.get());
        }
    }

    @Simulation(seeds = 1, enumerate = SEARCH)
    void isTiny(Sim sim) throws Exception {
        new ObjectWorkload<>(new AtomicBoolean(), AtomicBoolean::new).operation("take", flag -> flag.getAndSet(true))
                .clients(1).operations(2).run(sim);
    }
}
