package dev.detsim.agent.rewrite;

/** Which accesses in the code of a class are scheduling points. */
public enum AccessLevel {
    /** None. */
    NONE("-"),
    /** What programs use to share: volatile fields, monitors, and the JDK's classes for several threads. */
    SHARED(""),
    /** The same in a class that keeps its static fields, but finds nothing there that the first world has left and others would miss. */
    KEPT("="),
    /** All memory, but what is plain only in the worlds that have points there: for the project's own classes. */
    OWN("~"),
    /** For a library's method that threads are likely to share: like {@link #OWN}, but in fewer worlds and without array elements. */
    LIBRARY("/"),
    /** All memory in all worlds: plain fields, elements of arrays and ordinary collections, too. */
    MEMORY("+");

    private final String mark;

    AccessLevel(String mark) {
        this.mark = mark;
    }

    /** The name under which a cache keeps a class that was rewritten for this level. */
    public String nameInCache(String className) {
        return className + mark;
    }
}
