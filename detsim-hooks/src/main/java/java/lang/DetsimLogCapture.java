package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Delivers the Logback events of nodes to the appenders that the test has attached to its own loggers, in the body or around the
 * simulation. Each process has its own logger hierarchy, so loggers are matched by name.
 *
 * <p>A level that the test has set applies to what it captures, unless the node has set one itself. It never changes what the node's own
 * appenders receive.
 */
final class DetsimLogCapture {
    private DetsimLogCapture() {
    }

    /** Returns whether any appender may capture the caller's events. This is the fast path of every logging call. */
    static boolean isPossible() {
        return DetsimMode.inWorld() && (DetsimLogging.OUTSIDE.captures || DetsimLogging.current().body.captures);
    }

    /** Returns {@code FilterReply.ACCEPT} if the test captures a level that is disabled for the logger, and null otherwise. */
    static @Nullable Object decision(Object logger, Object level) {
        Class<?> replies;
        DetsimMode.enterReal();
        try {
            if (level == null || onlyCapturing(logger, DetsimLogback.number(level)).isEmpty()) {
                return null;
            }
            replies = DetsimLogback.type(logger, "ch.qos.logback.core.spi.FilterReply");
        } finally {
            DetsimMode.exitReal();
        }
        for (Object reply : replies.getEnumConstants()) {
            if (((Enum<?>) reply).name().equals("ACCEPT")) {
                return reply;
            }
        }
        return null;
    }

    /** Delivers an event. Returns true if it was created only to be captured, so that the logger's own appenders must not receive it. */
    static boolean deliver(Object logger, Object event) {
        Object[] appenders;
        boolean isOnlyCaptured;
        Method append;
        DetsimMode.enterReal();
        try {
            if (listeners(logger).isEmpty()) {
                return false;
            }
            int level = DetsimLogback.levelOf(logger, event);
            isOnlyCaptured = !onlyCapturing(logger, level).isEmpty();
            appenders = capturing(logger, level, !isOnlyCaptured).toArray();
            append = DetsimLogback.method(logger, "ch.qos.logback.core.Appender", "doAppend", Object.class);
        } finally {
            DetsimMode.exitReal();
        }
        for (Object appender : appenders) {
            DetsimLogback.invoke(append, appender, event);
            DetsimOutputHooks.printed();
        }
        return isOnlyCaptured;
    }

    private static List<Object> onlyCapturing(Object logger, int level) {
        boolean isEnabled = level >= (Integer) DetsimLogback.field(logger, "effectiveLevelInt");
        return isEnabled ? List.of() : capturing(logger, level, false);
    }

    private static List<Object> capturing(Object logger, int level, boolean isEnabled) {
        List<Object> appenders = new ArrayList<>();
        for (DetsimLogging test : listeners(logger)) {
            Object threshold = Objects.requireNonNull(origin(logger)).levelByCode(logger) == null
                    ? test.levelByCode(logger) : null;
            if (threshold == null ? isEnabled : level >= DetsimLogback.number(threshold)) {
                collect(test, logger, appenders);
            }
        }
        return appenders;
    }

    /** Walks up the hierarchy as {@code Logger.callAppenders} does. */
    private static void collect(DetsimLogging test, Object logger, List<Object> appenders) {
        Object own = DetsimLogback.namesake(Objects.requireNonNull(test.context), logger);
        if (own != null) {
            DetsimLogback.appenders(own).stream().filter(test::isCapturing).forEach(appenders::add);
        }
        Object parent = DetsimLogback.field(logger, "parent");
        if (parent != null && (Boolean) DetsimLogback.field(own == null ? logger : own, "additive")) {
            collect(test, parent, appenders);
        }
    }

    /** Returns the capturing Logback instances that do not receive the events of a logger by themselves. */
    private static List<DetsimLogging> listeners(Object logger) {
        return origin(logger) == null ? List.of()
                : List.of(DetsimLogging.current().body, DetsimLogging.OUTSIDE).stream()
                        .distinct().filter(test -> test.captures && !test.owns(logger)).toList();
    }

    /** Returns the instance that a logger belongs to, or null if it is from a private {@code LoggerContext}. */
    private static @Nullable DetsimLogging origin(Object logger) {
        DetsimLogging current = DetsimLogging.current();
        return List.of(current, current.body, DetsimLogging.OUTSIDE).stream().filter(one -> one.owns(logger))
                .findFirst().orElse(null);
    }
}
