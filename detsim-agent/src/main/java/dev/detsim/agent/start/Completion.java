package dev.detsim.agent.start;

import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites classes of the JDK that no transformer has seen; runs before the first world. The JVM asks no transformer
 * about a class that is first needed while another one is being rewritten, and some are missed before there is a {@link
 * SecondAgent}.
 */
final class Completion implements Runnable {
    private final Instrumentation instrumentation;
    private final Rewriting rewriting;
    private final Retransformation retransformation;

    Completion(Instrumentation instrumentation, Rewriting rewriting, Retransformation retransformation) {
        this.instrumentation = instrumentation;
        this.rewriting = rewriting;
        this.retransformation = retransformation;
    }

    @Override
    public void run() {
        List<Class<?>> slipped = missedClasses();
        if (!slipped.isEmpty()) {
            retransformation.retransform(slipped);
        }
    }

    /**
     * Records a failure if a class was missed since {@link #run}. A simulation may have used it, so it is too late to rewrite it. Also stores
     * the JDK classes that were rewritten meanwhile.
     */
    void checkForMissedClasses() {
        for (Class<?> missed : missedClasses()) {
            Failure.record("[" + missed.getName() + "]: " + Failure.OVERFLOW);
        }
        rewriting.storeJdkClasses();
    }

    private List<Class<?>> missedClasses() {
        List<Class<?>> slipped = new ArrayList<>();
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (rewriting.hasMissed(loaded) && instrumentation.isModifiableClass(loaded)) {
                slipped.add(loaded);
            }
        }
        return slipped;
    }
}
