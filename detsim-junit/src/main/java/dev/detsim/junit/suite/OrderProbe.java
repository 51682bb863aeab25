package dev.detsim.junit.suite;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.run.HostedBody;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.sweep.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tests of a {@link TestSequence} as the subject of one run, which yields the results of all of them. */
record OrderProbe(Class<?> type, List<String> names, Map<String, String> parameters) implements Subject, HostedBody {
    @Override
    public Optional<String> method() {
        return Optional.empty();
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
    public void prepare(Node node) {
        OuterSettings.OF_THIS_JVM.handTo(node);
    }

    @Override
    public void run(Sim sim) {
        sim.allowUncaught(Throwable.class);
        SuiteBody.prepareProcess();
        new TestSequence(names, type.getClassLoader(), parameters).run(
                _ -> new TestRecorder(TestSink.of(Worlds.tests()), Optional.empty()),
                Framework.JUPITER.worldly(parameters, sim.seed()));
    }
}
