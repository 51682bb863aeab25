package dev.detsim.tests.junit;

import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.common.Subject;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.opentest4j.TestAbortedException;

/** A subject of five tests, which run one after the other in each world. */
public record SeveralTests() implements Subject {
    private static final Record ABOUT = new Said("something");

    private record Said(String what) {
    }

    @Override
    public Class<?> type() {
        return SeveralTests.class;
    }

    @Override
    public Optional<String> method() {
        return Optional.empty();
    }

    @Override
    public SimBody body() {
        return SeveralTests::run;
    }

    private static void run(Sim sim) {
        var planted = new AssertionError("planted");
        var tests = Worlds.tests();
        tests.end("good", null, ABOUT);
        tests.end("skipped", new TestAbortedException("not here"), ABOUT);
        tests.end("late", sim.seed() >= 4 ? planted : null, ABOUT);
        tests.end("early", sim.seed() >= 2 ? planted : null, ABOUT);
        tests.begin("hanging", ABOUT);
        if (sim.seed() == 3) {
            LockSupport.park();
        }
        tests.end("hanging", null, ABOUT);
        if (sim.seed() >= 2) {
            throw planted;
        }
    }
}
