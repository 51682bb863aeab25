package java.lang;

/** What a world decides about the waits of its threads, besides who runs next. Called on its own carrier. */
public abstract class DetsimWaits {
    /** Whether any wait ends for no reason. */
    final boolean mayEndEarly;

    protected DetsimWaits(boolean mayEndEarly) {
        this.mayEndEarly = mayEndEarly;
    }

    /**
     * The mounted thread begins a system call that takes long, or ends it. Whether it is a virtual thread of the program, which keeps its
     * carrier meanwhile.
     */
    public abstract boolean blocksCarrier(boolean on);

    /** Whether the wait that the mounted thread is about to begin ends at once, for no reason. */
    public abstract boolean endsForNoReason();
}
