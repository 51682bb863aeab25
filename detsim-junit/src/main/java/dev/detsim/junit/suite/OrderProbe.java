package dev.detsim.junit.suite;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.run.HostedBody;
import dev.detsim.core.run.Worlds;
import dev.detsim.junit.host.WorldLauncher;
import dev.detsim.runner.common.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * The tests of a {@link TestSequence} as the subject of one run, which yields the results of all of them.
 *
 * @param findsLeaks whether the run yields instead a counter for the ID of each test after which another thread is still at work
 */
record OrderProbe(Class<?> type, List<String> names, Map<String, String> parameters,
        boolean findsLeaks) implements Subject, HostedBody {
    @Override
    public Optional<String> method() {
        return Optional.empty();
    }

    @Override
    public String spoken() {
        return "the search for order-dependent tests";
    }

    @Override
    public SimBody body() {
        return this;
    }

    @Override
    public boolean isOrdinary() {
        return true;
    }

    @Override
    public Class<?> host() {
        return type;
    }

    @Override
    public boolean hasConditions() {
        return false;
    }

    @Override
    public void prepare(Node node) {
        OuterSettings.OF_THIS_JVM.handTo(node);
    }

    @Override
    public void run(Sim sim) {
        sim.allowUncaught(Throwable.class);
        SuiteBody.prepareProcess();
        new TestSequence(names, type.getClassLoader(), parameters).run(
                _ -> new TestRecorder(findsLeaks ? (test, _, _) -> countLeak(sim, test) : TestSink.of(Worlds.tests()),
                        Optional.empty()),
                WorldLauncher.parameters(parameters, sim.seed()));
    }

    /** The pause itself takes one step. */
    private static void countLeak(Sim sim, String test) {
        long before = sim.step();
        LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
        if (sim.step() > before + 1) {
            sim.count(test, 1);
        }
    }
}
