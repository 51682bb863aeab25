package dev.detsim.tests.kernel;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the VM keep data of agents for threads of worlds: it does so when one loads a class, and finds the data by the thread
 * that it takes for mounted on the carrier.
 */
final class AgentData {
    private static final int WORLDS = 6;
    private static final int COLLECTIONS = 10;

    private AgentData() {
    }

    /** Prints how many worlds are kept after their end. */
    public static void main(String[] args) {
        List<WeakReference<Object>> worlds = new ArrayList<>();
        for (int seed = 0; seed < WORLDS; seed++) {
            Object lock = new Object();
            worlds.add(new WeakReference<>(lock));
            Worlds.run(RunOptions.of(seed), sim -> loadOnTwoCarriers(lock)).failure().ifPresent(e -> {
                throw new AssertionError(e);
            });
        }
        System.out.println("kept: " + kept(worlds));
    }

    /** What has a finalizer goes with the second collection, and what it refers to after it. */
    private static long kept(List<WeakReference<Object>> worlds) {
        long kept = worlds.size();
        for (int i = 0; i < COLLECTIONS && kept > 0; i++) {
            System.gc();
            kept = worlds.stream().filter(w -> w.get() != null).count();
        }
        return kept;
    }

    /**
     * The caller keeps its carrier while a class is initialised. A thread that was on that carrier waits meanwhile for a
     * monitor, which the VM sees, and loads a class on the next one; then the caller does on the first. At the end of that
     * thread another one is the last that the VM has seen.
     */
    private static void loadOnTwoCarriers(Object lock) throws Exception {
        Anew anew = new Anew();
        Class.forName(PinnedTest.Sleeper.class.getName(), false, anew);
        Thread.ofPlatform().start(() -> holdFromTo(lock, 5, 20));
        Blocking.sleep(1);
        Thread loading = Thread.ofPlatform().start(() -> loadAt(lock, 10));
        Blocking.sleep(1);
        Class.forName(PinnedTest.Sleeper.class.getName(), true, anew);
        load();
        Thread last = Thread.ofPlatform().start(() -> Blocking.sleep(200));
        loading.join();
        last.join();
    }

    private static void holdFromTo(Object lock, long from, long to) {
        Blocking.sleep(from);
        synchronized (lock) {
            Blocking.sleep(to - from);
        }
    }

    private static void loadAt(Object lock, long time) {
        Blocking.sleep(time);
        synchronized (lock) {
            load();
        }
        Blocking.sleep(100);
    }

    static void load() {
        try {
            Class.forName(PinnedTest.Parker.class.getName(), false, new Anew());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
