package dev.detsim.tests.kernel;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.concurrent.Exchanger;

/** An agent that needs a lock to look at a class, while a thread outside of the world holds it. */
final class ContendedTransformer implements ClassFileTransformer {
    private static final Object LOCK = new Object();
    private static final String WATCHED = PinnedTest.Parker.class.getName().replace('.', '/');
    private static int asked;

    private ContendedTransformer() {
    }

    /** Called by the JVM before {@link #main}. */
    public static void premain(String options, Instrumentation instrumentation) {
        instrumentation.addTransformer(new ContendedTransformer());
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] file) {
        if (name.equals(WATCHED)) {
            synchronized (LOCK) {
                asked++;
            }
        }
        return null;
    }

    /** Prints how often the agent was asked about two classes. */
    public static void main(String[] args) throws Exception {
        var held = new Exchanger<Boolean>();
        Thread holder = new Thread(() -> holdUntilWanted(held));
        holder.start();
        held.exchange(true);
        Worlds.run(RunOptions.of(0), sim -> loadAfterAnother()).failure().ifPresent(e -> {
            throw new AssertionError(e);
        });
        holder.join();
        System.out.println("asked: " + asked);
    }

    private static void holdUntilWanted(Exchanger<Boolean> held) {
        synchronized (LOCK) {
            try {
                held.exchange(true);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            while (Thread.getAllStackTraces().keySet().stream().noneMatch(ContendedTransformer::isBlocked)) {
                Thread.onSpinWait();
            }
        }
    }

    private static boolean isBlocked(Thread thread) {
        return thread.getState() == Thread.State.BLOCKED;
    }

    /** The VM still takes the thread that has just begun for the one that runs. Its end is when the VM notices it again. */
    private static void loadAfterAnother() throws Exception {
        Thread other = Thread.ofPlatform().start(() -> {
            Blocking.sleep(10);
            AgentData.load();
        });
        Blocking.sleep(1);
        AgentData.load();
        other.join();
    }
}
