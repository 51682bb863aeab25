package dev.detsim.tests.rewriting;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Endless recursions through synchronized blocks. Any call of a hook can be the one that overflows, depending on the initial depth. */
final class OverflowScenarios {
    private static final int DEPTHS = 40;

    private OverflowScenarios() {
    }

    /** Prints what each recursion throws. It starts no world, because scheduling points would overflow before the hooks do. */
    public static void main(String[] args) {
        List<Object> list = new ArrayList<>();
        List<Object> wrapper = Collections.synchronizedList(list);
        list.add(wrapper);
        Object lock = new Object();
        for (int depth = 0; depth < DEPTHS; depth++) {
            System.out.println("overflow in the JDK " + thrownAt(depth, () -> list.add(wrapper.hashCode())));
            System.out.println("overflow in the program " + thrownAt(depth, () -> recurse(lock)));
        }
    }

    private static String thrownAt(int depth, Runnable recursion) {
        try {
            runAt(depth, recursion);
            return "nothing";
        } catch (StackOverflowError | IllegalMonitorStateException e) {
            return e.getClass().getName();
        }
    }

    private static void runAt(int depth, Runnable recursion) {
        if (depth > 0) {
            runAt(depth - 1, recursion);
        } else {
            recursion.run();
        }
    }

    @SuppressWarnings("InfiniteRecursion")
    private static void recurse(Object lock) {
        synchronized (lock) {
            recurse(lock);
        }
    }
}
