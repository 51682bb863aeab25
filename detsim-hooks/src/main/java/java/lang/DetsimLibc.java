package java.lang;

import dev.detsim.hooks.Nullable;

/** The C library of a world, for Java code that calls it through the foreign function API or JNA. */
public abstract class DetsimLibc {
    /** The implementation; null before the first world, and without the module detsim-natives, which sets it. */
    public static volatile @Nullable DetsimLibc installed;

    protected DetsimLibc() {
    }

    /** Returns whether a name, such as {@code libc.so.6}, is that of a part of the C library. */
    public abstract boolean isLibrary(String name);

    /** Returns whether a function depends only on its arguments, so that a world may call the real one. */
    public abstract boolean isPure(String function);

    /** Returns whether {@link #call} knows a function. */
    public abstract boolean isSimulated(String function);

    /** Calls a simulated function with integers and addresses. It sets the {@code errno} of the calling thread's continuation. */
    public abstract long call(String function, long[] arguments) throws Throwable;

    /** Implements a native method of JNA's class {@code Native}. */
    public abstract @Nullable Object callJna(Class<?> jna, String method, Object[] arguments) throws Throwable;
}
