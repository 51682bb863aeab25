package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What detsim knows about the Logback instance of one process, or of the code outside simulations: which appenders and levels were set by
 * code rather than by a configuration file. {@link DetsimLogCapture} uses it to let a test capture the events of its nodes.
 *
 * <p>The instance for outside is used by many threads, so all locking happens in real mode.
 */
public final class DetsimLogging {
    static final DetsimLogging OUTSIDE = new DetsimLogging(DetsimHolderTable.OUTSIDE, null);
    private static final String LOGBACK = "ch.qos.logback.";
    private static final String SPRING_BOOT = "org.springframework.boot.logging.";

    /** That of the test body; this one if it belongs to the body or to no simulation. */
    final DetsimLogging body;
    /** The {@code LoggerContext} behind SLF4J, or null before its first use. */
    volatile @Nullable Object context;
    /** The adapter behind SLF4J's {@code MDC}, or null before its first use. */
    volatile @Nullable Object mdcAdapter;
    /** Whether the process has created a {@code FileAppender}. */
    volatile boolean writesFiles;
    /** Whether any appender was ever registered as capturing. */
    volatile boolean captures;
    private final DetsimHolderTable statics;
    private final List<WeakReference<Object>> capturing = new ArrayList<>();
    /** The levels that code has set, by logger name: an identity hash drawn in real mode would differ between runs. */
    private final Map<Object, Object> levels = new HashMap<>();
    private @Nullable DetsimLoggedObjects loggedObjects;

    /** Creates the state of the process that has these static fields; {@code body} is null for the test body itself. */
    public DetsimLogging(DetsimHolderTable statics, @Nullable DetsimLogging body) {
        this.statics = statics;
        this.body = body == null ? this : body;
    }

    /** Returns that of the calling code. A node uses the body's while it initializes a class nested in the test class. */
    static DetsimLogging current() {
        DetsimHolderTable table = DetsimHolderTable.current();
        DetsimCarrier carrier = DetsimCarrier.current();
        if (table == DetsimHolderTable.OUTSIDE || carrier == null || carrier.home == null) {
            return OUTSIDE;
        }
        DetsimLogging own = carrier.home.process().logging;
        return own.statics == table ? own : own.body;
    }

    /** Returns the objects that the processes of this instance's world have logged. */
    DetsimLoggedObjects loggedObjects() {
        DetsimMode.enterReal();
        try {
            if (body.loggedObjects == null) {
                body.loggedObjects = new DetsimLoggedObjects();
            }
            return body.loggedObjects;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns whether a logger belongs to this instance, and not to another process or a private {@code LoggerContext}. */
    boolean owns(Object logger) {
        return context != null && DetsimLogback.field(logger, "loggerContext") == context;
    }

    /** Registers an appender as capturing if test code has attached it to, or fetched it from, one of its own loggers. */
    synchronized void capture(Object logger, Object appender) {
        if (body == this && owns(logger) && !isCapturing(appender)) {
            String caller = DetsimLogback.caller();
            if (!caller.startsWith(LOGBACK) && !caller.startsWith(SPRING_BOOT)) {
                capturing.removeIf(reference -> reference.refersTo(null));
                capturing.add(new WeakReference<>(appender));
                captures = true;
            }
        }
    }

    synchronized boolean isCapturing(Object appender) {
        return capturing.stream().anyMatch(reference -> reference.refersTo(appender));
    }

    /** Records a call of {@code Logger.setLevel}. */
    synchronized void levelSet(Object logger, Object level) {
        if (owns(logger)) {
            levels.put(DetsimLogback.field(logger, "name"), DetsimLogback.caller().startsWith(LOGBACK) ? null : level);
        }
    }

    /** Returns the level that applies here to the name of {@code logger} if code has set it, and null if the configuration has. */
    synchronized @Nullable Object levelByCode(Object logger) {
        for (Object named = logger; named != null; named = DetsimLogback.field(named, "parent")) {
            Object own = DetsimLogback.namesake(Objects.requireNonNull(context), named);
            Object level = own == null ? null : DetsimLogback.field(own, "level");
            if (level != null) {
                return levels.get(DetsimLogback.field(own, "name")) == level ? level : null;
            }
        }
        return null;
    }
}
