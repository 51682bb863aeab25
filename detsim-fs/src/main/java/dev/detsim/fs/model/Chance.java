package dev.detsim.fs.model;

/** Decides what a loss of power leaves to chance. */
public interface Chance {
    /** A number from {@code low} to {@code high}, both included. */
    int between(int low, int high);

    /** Returns what decides about single pages. A seed has a separate stream for them, which keeps the other choices of older plans. */
    default Chance ofPages() {
        return this;
    }
}
