package dev.detsim.agent.statics;

import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;

/** The names of classes and members that the rewriting calls or adds. */
final class Names {
    /** The method of a class that returns its holder in the running process, initialised. */
    static final String GET = "$sh";
    /** The method of a class that each process runs as its initialiser. */
    static final String INITIALIZER = "$clinit";
    /** The initialiser of the JVM. */
    static final String CLINIT = "<clinit>";
    /** The constructor. */
    static final String INIT = "<init>";
    /** The field of a holder class with its index. */
    static final String INDEX = "$index";
    /** The method of a holder class that returns the holder in the running process, initialised. */
    static final String HOLDER_GET = "get";
    /** The common superclass of holders. */
    static final String BASE = "java/lang/DetsimHolder";
    /** The runtime. */
    static final String RUNTIME = "java/lang/DetsimClasses";
    /** The locks of a process. */
    static final String LOCKS = "java/lang/DetsimLocks";
    /** The class that makes a killed thread skip the program's handlers. */
    static final String DEATH = "java/lang/DetsimKillHooks";
    /** Links the access to a static field of a class that is not known before. */
    static final Handle RESOLVER = new Handle(Opcodes.H_INVOKESTATIC, "java/lang/DetsimStaticHandles", "resolve",
            "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;Ljava/lang/Class;)"
                    + "Ljava/lang/invoke/CallSite;",
            false);

    private Names() {
    }

    /** The class of the holders of a class. */
    static String holder(String className) {
        return className + DetsimClasses.HOLDER;
    }

    /** Whether a class is one of ours. */
    static boolean isHolder(String className) {
        return className.endsWith(DetsimClasses.HOLDER);
    }

    /** The class whose static fields a holder has; another class is its own. */
    static String held(String className) {
        return isHolder(className) ? className.substring(0, className.length() - DetsimClasses.HOLDER.length())
                : className;
    }

    /** The descriptor of what returns the holder of a class. */
    static String getter(String className) {
        return "()L" + holder(className) + ";";
    }
}
