package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.PrintStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import jdk.internal.reflect.CallerSensitive;
import jdk.internal.reflect.Reflection;

/** The hooks of {@code System.out} and {@code System.err}, those of Logback, and those that find the secrets which outputs must mask. */
public final class DetsimOutputHooks {
    private DetsimOutputHooks() {
    }

    /** Head of {@code FileInputStream.open}. A simulated disk reports its settings files itself. */
    public static void openingFile(Object stream, String name) {
        if (!DetsimFileHooks.hasDisk() && DetsimSettingsFiles.isSettingsFile(name)) {
            DetsimSettingsFiles.add(name);
        }
    }

    /** Head of {@code UnixNativeDispatcher.open}. */
    public static void openingPath(Object path, int flags, int mode) {
        if (!DetsimFileHooks.hasDisk()) {
            openingFile(path, path.toString());
        }
    }

    /** Head of {@code ZipFile.getInputStream}. It calls no method that the program could have overridden. */
    public static void openingEntry(ZipFile archive, @Nullable ZipEntry entry) {
        if (entry != null && entry.getClass().getClassLoader() == null && archive.getClass().getClassLoader() == null
                && DetsimSettingsFiles.isSettingsFile(entry.getName())) {
            DetsimSettingsFiles.add(archive.getName().concat(DetsimSettingsFiles.IN_ARCHIVE).concat(entry.getName()));
        }
    }

    /** After each read of {@code System.out}. */
    public static PrintStream out(PrintStream real) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? real : w.streams.out(real);
    }

    /** After each read of {@code System.err}. */
    public static PrintStream err(PrintStream real) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? real : w.streams.err(real);
    }

    /** {@code System.setOut}: of the calling process only. */
    public static boolean setOut(PrintStream stream) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null) {
            w.streams.setOut(stream);
        }
        return w != null;
    }

    /** {@code System.setErr}: of the calling process only. */
    public static boolean setErr(PrintStream stream) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null) {
            w.streams.setErr(stream);
        }
        return w != null;
    }

    /** First argument of {@code Throwable.printStackTrace}: what the trace is gathered in. */
    public static PrintStream beginTrace(PrintStream to) {
        return DetsimStackPrint.begin(to);
    }

    /** Before {@code Throwable.printStackTrace} returns. */
    public static void endTrace(Throwable thrown, PrintStream on) {
        DetsimStackPrint.end(on);
        printedTrace(thrown, on);
    }

    /** Head of both forms of {@code Throwable.printStackTrace}. */
    public static void printsTrace(Throwable thrown) {
        logs(null, thrown);
    }

    /** Before {@code Throwable.printStackTrace} returns from a writer. */
    public static void printedTrace(Throwable thrown, Object on) {
        hasLogged(null, thrown);
    }

    /** Head of the method in which a logger calls its appenders or handlers. */
    public static void logs(Object logger, Object entry) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null && entry != null) {
            w.streams.beginEntry(entry);
        }
    }

    /** Exit of that method. */
    public static void hasLogged(Object logger, Object entry) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null && entry != null) {
            w.streams.endEntry(logger, entry);
            w.streams.afterEntry();
        }
    }

    // Logback

    /** Exit of the constructor of an appender. One that is created in a world belongs to it. */
    public static void made(Object appender) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null || !DetsimAppenders.isLogbackShared()) {
            DetsimAppenders.add(w, appender);
        }
        if (w != null && DetsimLogback.is(appender, DetsimLogback.FILE)) {
            DetsimLogging.current().writesFiles = true;
        }
    }

    /** The same for a logger's list of appenders. */
    public static void madeList(Object list, Object[] model) {
        made(list);
    }

    /**
     * An appender of Logback is given an event. It leaves it alone if it belongs to another world than the one that logs. What one of the
     * world's own prints is seen anyway.
     */
    public static boolean appended(Object appender, Object event) {
        DetsimWorld w = DetsimWorld.current();
        if (!DetsimAppenders.isShared(appender)) {
            DetsimCarrier c = DetsimCarrier.current();
            return DetsimAppenders.isOfAnother(appender, c == null ? null : c.home);
        }
        if (w != null) {
            w.streams.logged(event, null);
        }
        return false;
    }

    /** {@code System.out} as loggers see it that print there. */
    public static PrintStream consoleOut(PrintStream real) {
        DetsimCarrier c = DetsimCarrier.current();
        return isShared(c) ? DetsimConsole.of(c, c.outer.streams.out(real), real) : out(real);
    }

    /** The same for {@code System.err}. */
    public static PrintStream consoleErr(PrintStream real) {
        DetsimCarrier c = DetsimCarrier.current();
        return isShared(c) ? DetsimConsole.of(c, c.outer.streams.err(real), real) : err(real);
    }

    /** Whether a thread of a world is in a logger that works in real mode. */
    private static boolean isShared(DetsimCarrier c) {
        return c != null && c.real > 0 && c.outer != null && c.current != null;
    }

    /** A logger has come back, and so have its locks. */
    public static void printed() {
        DetsimCarrier c = DetsimCarrier.current();
        if (c != null && c.inside != null && c.current != null) {
            DetsimConsole.deliver(c.current);
            c.inside.streams.afterEntry();
        }
    }

    /**
     * Entry of {@code LoggerFactory.getILoggerFactory}. The initializer of a shared class gets the loggers of the JVM, which outlive the
     * world and must be configured in real mode. The lock keeps SLF4J from handing out substitute loggers meanwhile.
     */
    @CallerSensitive
    public static Object sharedFactory() throws NoSuchMethodException {
        if (!DetsimMode.inWorld() || DetsimHolderTable.current() != DetsimHolderTable.OUTSIDE) {
            return null;
        }
        Class<?> factory = Reflection.getCallerClass();
        DetsimMode.enterReal();
        try {
            synchronized (factory) {
                return DetsimLogback.invoke(factory.getMethod("getILoggerFactory"), null);
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Result of {@code LoggerFactory.getILoggerFactory}. */
    public static Object factory(Object factory) {
        if (factory != null && factory.getClass().getName().equals(DetsimLogback.CONTEXT)) {
            DetsimLogging.current().context = factory;
        }
        return factory;
    }

    /** Result of {@code LoggerContext.getLogger}. The hash of a logger that worlds share must not depend on which asks first. */
    public static Object logger(Object logger) {
        return DetsimMode.inWorld() && DetsimHolderTable.current() == DetsimHolderTable.OUTSIDE
                ? DetsimLoggerHooks.shared(logger) : logger;
    }

    /** Entry of {@code LoggerContext.getMDCAdapter}. {@code MDC.put} writes to the adapter of the calling process, whoever owns the logger. */
    public static Object diagnosticContext(Object context) {
        DetsimLogging caller = DetsimLogging.current();
        boolean isOfTheTest = context == caller.body.context || context == DetsimLogging.OUTSIDE.context;
        return isOfTheTest && context != caller.context ? caller.mdcAdapter : null;
    }

    /** Result of {@code LogbackServiceProvider.getMDCAdapter}. */
    public static Object mdcAdapter(Object adapter) {
        DetsimLogging.current().mdcAdapter = adapter;
        return adapter;
    }

    /** Exit of {@code Logger.addAppender}. */
    public static void attached(Object logger, Object appender) {
        DetsimMode.enterReal();
        try {
            DetsimLogging.current().capture(logger, appender);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Result of {@code Logger.getAppender}. Configured consoles and files never capture, since each node has its own. */
    public static Object fetched(Object appender, Object logger) {
        DetsimMode.enterReal();
        try {
            if (appender != null && !DetsimLogback.reaches(appender, DetsimLogback.STREAM)) {
                DetsimLogging.current().capture(logger, appender);
            }
            return appender;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Head of {@code Logger.setLevel}. */
    public static void levelSet(Object logger, Object level) {
        DetsimMode.enterReal();
        try {
            DetsimLogging.current().levelSet(logger, level);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Entry of the turbo filters for a message with at most one argument, or an array of them. */
    public static Object filtered(Object context, Object marker, Object logger, Object level, Object format,
            Object argument, Object thrown) {
        return DetsimLogCapture.isPossible() ? DetsimLogCapture.decision(logger, level) : null;
    }

    /** The same for a message with two arguments. */
    public static Object filteredPair(Object context, Object marker, Object logger, Object level, Object format,
            Object first, Object second, Object thrown) {
        return filtered(context, marker, logger, level, format, first, thrown);
    }

    /** Entry of {@code Logger.callAppenders}. */
    public static boolean captured(Object logger, Object event) {
        boolean isOnlyCaptured = DetsimLogCapture.isPossible() && DetsimLogCapture.deliver(logger, event);
        if (!isOnlyCaptured) {
            logs(logger, event);
        }
        return isOnlyCaptured;
    }

    /** Exit of {@code Logger.callAppenders}. An event that goes to a file but to no console still belongs in the failure report. */
    public static void filed(Object logger, Object event) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null && DetsimLogging.current().writesFiles && isOnlyInFiles(logger)) {
            w.streams.logged(event, null);
        }
        hasLogged(logger, event);
    }

    private static boolean isOnlyInFiles(Object logger) {
        DetsimMode.enterReal();
        try {
            return DetsimLogback.reaches(logger, DetsimLogback.FILE)
                    && !DetsimLogback.reaches(logger, DetsimLogback.CONSOLE);
        } finally {
            DetsimMode.exitReal();
        }
    }
}
