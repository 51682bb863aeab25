package dev.detsim.tests.guide;

import dev.detsim.api.Detsim;
import java.util.ArrayList;
import java.util.List;

/** Entries that are written together. */
final class Batch {
    private static final int FULL = 1000;
    private final List<String> entries = new ArrayList<>();

    /** Adds an entry, and returns whether to flush the batch now. */
    boolean add(String entry) {
        entries.add(entry);
        return entries.size() == FULL || Detsim.buggify();
    }
}
