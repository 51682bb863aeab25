package dev.detsim.core.run;

/**
 * Something outside the simulation on which the result of a run depends.
 *
 * @param name the binary name of a class, or a path
 */
public record Input(Kind kind, String name) {
    /** The ways to depend on a class or a file. */
    public enum Kind {
        /** The declarations of a class, or its absence. */
        DECLARATIONS,
        /** The class file of a class whose code has run. */
        CODE,
        /** The content of a file, or its absence. */
        FILE,
        /** The names in a directory. */
        LISTING,
        /** The code of a class with its scheduling points, which also depend on other classes. Only a loaded class has it. */
        REWRITTEN_CODE
    }
}
