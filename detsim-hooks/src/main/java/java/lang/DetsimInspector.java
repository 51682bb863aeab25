package java.lang;

import dev.detsim.hooks.Nullable;

/**
 * Intercepts the calling thread's uses of one process's classes, while code of the test inspects that process. It replaces the table of the
 * fast path, so other code pays nothing for it.
 */
public abstract class DetsimInspector {
    final DetsimHolderTable process;
    /** Whether the code waits, as on a real JVM, while another thread initializes a class. */
    final boolean waits;
    /** The holders that need no interception, by index; null for all classes that the process has initialized. */
    protected Object @Nullable [] known;

    protected DetsimInspector(DetsimHolderTable process, boolean waits) {
        this.process = process;
        this.waits = waits;
    }

    /** Sets or removes the inspector of the calling thread, which must belong to a world. Returns the previous one. */
    public static @Nullable DetsimInspector install(@Nullable DetsimInspector next) {
        DetsimThreadView view = DetsimThreadView.current();
        DetsimInspector before = view.inspector;
        view.inspector = next;
        view.see(view.statics);
        return before;
    }

    /** Returns the holder for a class that is not {@link #known}. No inspector is installed during this call. */
    protected abstract DetsimHolder holder(int index, DetsimHolder fresh);

    final DetsimHolder intercept(int index, DetsimHolder fresh) {
        install(null);
        try {
            return holder(index, fresh);
        } finally {
            install(this);
        }
    }
}
