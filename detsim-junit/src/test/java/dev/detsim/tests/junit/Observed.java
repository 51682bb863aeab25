package dev.detsim.tests.junit;

import dev.detsim.api.Detsim;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Lets samples tell their test what they saw. This package is in {@code detsim.share}, so the queue outlives each world. */
public final class Observed {
    public static final Queue<String> EVENTS = new ConcurrentLinkedQueue<>();

    private Observed() {
    }

    /** Notes an event, and whether it happened in a simulation. */
    public static void note(String event) {
        EVENTS.add(event + (Detsim.where().isEmpty() ? " outside" : ""));
    }
}
