package dev.detsim.fs.model;

/** The memory behind a disk. A page needs no release: the store reuses its space once it is unreachable. */
@FunctionalInterface
public interface PageStore {
    /** Returns a new page of {@code size} zeros. */
    Page allocate(int size);
}
