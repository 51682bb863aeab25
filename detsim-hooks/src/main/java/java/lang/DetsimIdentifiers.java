package java.lang;

/** The ids, counters and hashes of the calling process. Methods are called on the world's carrier. */
public abstract class DetsimIdentifiers {
    protected DetsimIdentifiers() {
    }

    /** Returns an id for a new thread. It is unique in the JVM, because the VM identifies the owners of monitors by it. */
    public abstract long nextThreadId();

    /** Returns the next value of the process's copy of the JDK counter with this name. */
    public abstract int count(String counter);

    /** Returns the identity hash for the next object of a class: a positive number of 31 bits. */
    public abstract int hashFor(Class<?> type);

    /** Returns the 32 bits that order immutable sets, or {@code shared} in a class initializer, whose sets outlive the process. */
    public abstract long salt(long shared);

    /** Returns 32 bits that order a {@code HashMap} of enum constants or classes, or -1 unless the project's own code is filling it. */
    public abstract long mapSalt();
}
