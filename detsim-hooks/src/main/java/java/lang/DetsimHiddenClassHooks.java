package java.lang;

import java.security.ProtectionDomain;
import jdk.internal.access.JavaLangAccess;
import jdk.internal.misc.Unsafe;

/** The hook that rewrites hidden classes where they are defined, since the VM shows them to no transformer. */
public final class DetsimHiddenClassHooks {
    /** The agent's rewriter. It is set by the agent, and called in real mode. */
    public static volatile Rewriter rewriter;
    /** Inserts scheduling points into lambda classes, or null before the agent inserts any points. It is called in real mode. */
    public static volatile LambdaRewriter lambdas;
    private static final int HIDDEN = 2;

    private DetsimHiddenClassHooks() {
    }

    /** Rewrites hidden classes. */
    public interface Rewriter {
        /** The rewritten class file, or null if nothing changes. */
        byte[] rewrite(ClassLoader loader, String name, byte[] classFile);
    }

    /** Inserts scheduling points into a class that forwards the calls of an interface. */
    public interface LambdaRewriter {
        /** Returns the rewritten class file, or null if nothing changes; {@code host} is an internal name. */
        byte[] rewrite(ClassLoader loader, ProtectionDomain domain, String host, byte[] classFile);
    }

    /** {@code JavaLangAccess.defineClass} as {@code Lookup.ClassDefiner} calls it. */
    public static Class<?> define(JavaLangAccess access, ClassLoader loader, Class<?> lookup, String name,
            byte[] classFile,
            ProtectionDomain domain, boolean initialize, int flags, Object data) {
        if (loader != null && !isOfJdk(name)) {
            DetsimOverflowHooks.defining(loader, name, domain);
        }
        Class<?> made;
        if ((flags & HIDDEN) == 0) {
            made = DetsimDefinedClassHooks.made(loader, name.replace('/', '.'), classFile,
                    () -> link(access, loader, lookup, name, classFile, domain, flags, data));
        } else if (isOfJdk(name)) {
            made = link(access, loader, lookup, name, withPoints(loader, domain, name, classFile), domain, flags, data);
            if (name.endsWith(DetsimHashes.LAMBDA)) {
                DetsimNameHooks.nameLambda(made, name, classFile);
            }
        } else {
            byte[] bytes = rewritten(loader, name, withPoints(loader, domain, name, classFile));
            made = link(access, loader, lookup, name, bytes, domain, flags, data);
            made.getName(); // is numbered now, in the order of definitions
        }
        if (initialize) {
            Unsafe.getUnsafe().ensureClassInitialized(made);
        }
        return made;
    }

    /** Defines a class and gives it its hash before its initialiser runs, which may put it into a table. */
    private static Class<?> link(JavaLangAccess access, ClassLoader loader, Class<?> lookup, String name,
            byte[] classFile, ProtectionDomain domain, int flags, Object data) {
        Class<?> made = access.defineClass(loader, lookup, name, classFile, domain, false, flags, data);
        DetsimHashes.defined(made);
        return made;
    }

    /** The JDK's own lambda forms and proxies of lambdas call nothing that is rewritten. */
    static boolean isOfJdk(String name) {
        return name.startsWith("java/lang/invoke/") || name.contains(DetsimHashes.LAMBDA);
    }

    /** Adds scheduling points to the class of a lambda or of a method handle proxy; returns any other class as it is. */
    private static byte[] withPoints(ClassLoader loader, ProtectionDomain domain, String name, byte[] classFile) {
        LambdaRewriter agent = lambdas;
        boolean isHandleProxy = name.startsWith("jdk.MHProxy") || name.startsWith("jdk/MHProxy");
        int hostEnd = isHandleProxy ? name.length() : name.indexOf(DetsimHashes.LAMBDA);
        // The rewriter links lambdas of the JDK and of the agent itself.
        boolean isOfApplication = !DetsimOrigin.isJdk(loader) && !name.startsWith("dev/detsim/agent/");
        if (agent == null || hostEnd < 0 || !isOfApplication && !isHandleProxy) {
            return classFile;
        }
        DetsimMode.enterReal();
        try {
            byte[] changed = agent.rewrite(loader, domain, name.substring(0, hostEnd), classFile);
            return changed == null ? classFile : changed;
        } finally {
            DetsimMode.exitReal();
        }
    }

    private static byte[] rewritten(ClassLoader loader, String name, byte[] classFile) {
        Rewriter agent = rewriter;
        if (agent == null) {
            return classFile;
        }
        DetsimMode.enterReal();
        try {
            byte[] changed = agent.rewrite(loader, name, classFile);
            return changed == null ? classFile : changed;
        } finally {
            DetsimMode.exitReal();
        }
    }
}
