package java.lang;

import java.lang.invoke.MethodHandle;

/** The hook that links an {@code invokedynamic} instruction once in each process; see {@link DetsimCallSite}. */
public final class DetsimCallSiteHooks {
    private DetsimCallSiteHooks() {
    }

    /** Returns the bootstrap method that the JVM is to call. Those of the JDK use no state of a process, so they stay. Runs in real mode. */
    public static MethodHandle bootstrap(MethodHandle method) {
        ClassLoader loader = DetsimMembers.trusted().revealDirect(method).getDeclaringClass().getClassLoader();
        return loader == null || !DetsimClasses.on ? method : DetsimCallSite.deferring(method);
    }
}
