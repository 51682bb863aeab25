package dev.detsim.programs;

/** A program that uses a library. Its class ends in {@code Program} and has a constructor without arguments. */
public interface Program {
    /** Runs it from start to end. What comes out depends on the seed alone, not on how long anything takes. */
    String run(long seed) throws Exception;
}
