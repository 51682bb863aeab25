package java.lang;

import java.io.PrintStream;
import jdk.internal.misc.VM;
import jdk.internal.reflect.CallerSensitive;
import jdk.internal.reflect.Reflection;

/**
 * The hooks of loggers: those of {@code System.getLogger}, and those of SLF4J where all worlds share it.
 */
public final class DetsimLoggerHooks {
    /** The {@code LoggerFactory} that was last set up. */
    private static volatile Class<?> provided;

    private DetsimLoggerHooks() {
    }

    /** Exit of a constructor: an object that is made in a world belongs to it. */
    public static void made(Object appender) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null) {
            DetsimAppenders.add(w, appender);
        }
    }

    /**
     * Head of an appender's call. Appenders that belong to no world are shared with the rest of the JVM, and work in
     * real mode. A caller that is in real mode already nests it, because the end of the call leaves one level.
     */
    public static void enterShared(Object appender) {
        DetsimCarrier c = DetsimCarrier.current();
        if (c != null && (c.real > 0 || DetsimAppenders.isShared(appender))) {
            DetsimMode.enterReal();
        }
    }

    /** {@code System.out} as slf4j-simple sees it. */
    public static PrintStream out(PrintStream real) {
        return DetsimOutputHooks.consoleOut(real);
    }

    /** The same for {@code System.err}. */
    public static PrintStream err(PrintStream real) {
        return DetsimOutputHooks.consoleErr(real);
    }

    /** Entry of {@code Object.toString}. Returns null unless a logger prints the object without its identity hash code. */
    public static String describe(Object object) {
        return DetsimLogCalls.describe(object);
    }

    /** Returns false, because a world does not log the JDK's security events. */
    public static boolean isLoggingSecurity() {
        return false;
    }

    /** slf4j-simple has written a line and released its lock. */
    public static void printed() {
        DetsimOutputHooks.printed();
    }

    /** A logger of slf4j-simple writes a line. */
    public static void written(Object logger, StringBuilder line, Throwable thrown) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null) {
            w.streams.logged(line, thrown);
        }
    }

    /**
     * Head of the methods that lead to SLF4J's provider, which worlds share. It sets the provider up, or waits in real
     * time for the thread that does. Otherwise threads that ask meanwhile would get substitute loggers, which take
     * other steps.
     */
    @CallerSensitive
    public static void provide() {
        Class<?> factory = Reflection.getCallerClass();
        if (factory != provided && DetsimCarrier.current() != null && !Thread.holdsLock(factory)) {
            DetsimMode.enterReal();
            try {
                setUp(factory);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    private static void setUp(Class<?> factory) {
        synchronized (factory) {
            try {
                factory.getMethod("getILoggerFactory").invoke(null);
                provided = factory;
            } catch (ReflectiveOperationException e) {
                // it does not work: the caller is told when it tries itself
            }
        }
    }

    /**
     * Result of {@code LoggerFactory.getLogger}. Worlds share the logger, so its hash must not depend on the world that
     * asks first.
     */
    public static Object shared(Object logger) {
        if (logger != null) {
            DetsimHashes.named(logger, logger.getClass().getName().hashCode());
        }
        return logger;
    }

    /**
     * Finds a logger for {@code LazyLoggers}. Those of the JDK itself are made once in a JVM, when they first log, and
     * work outside worlds. Those of the code under test belong to its process.
     */
    public static System.Logger find(System.LoggerFinder finder, String name, Module module) {
        if (!VM.isSystemDomainLoader(module.getClassLoader())) {
            return finder.getLogger(name, module);
        }
        DetsimMode.enterOutside();
        try {
            return new DetsimOutsideLogger(finder.getLogger(name, module));
        } finally {
            DetsimMode.exitOutside();
        }
    }
}
