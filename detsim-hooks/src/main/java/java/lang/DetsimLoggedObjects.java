package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.invoke.MethodType;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.regex.Pattern;

/**
 * Numbers the objects that the loggers of one world print with {@code Object.toString}. That method would assign an identity hash code,
 * which shifts all later ones and can reorder hash tables. The log therefore shows a number in place of a hash code that does not exist yet.
 *
 * <p>A program must never see such a number, so there are none once a logger writes to anything but the console.
 */
final class DetsimLoggedObjects {
    /** Maximum number of objects that keep their number. Without hash codes, the search for one is linear. */
    private static final int REMEMBERED = 1_000;
    private static final Pattern CONSOLES = Pattern.compile(
            "(ch.qos.logback.core|org.apache.logging.log4j.core.appender).ConsoleAppender|java.util.logging.ConsoleHandler");
    /** The loggers whose destinations are known. Other classes of a logging library may return the text to the program. */
    private static final Pattern LOGGERS = Pattern.compile("(ch.qos.logback.classic|org.apache.logging.log4j.core"
            + "|java.util.logging).Logger|org.slf4j.(simple|impl).SimpleLogger");
    private static final Pattern LIBRARIES = Pattern.compile(DetsimLogCalls.LIBRARIES);

    /** The most recent object is the first. */
    private final ArrayDeque<Numbered> objects = new ArrayDeque<>();
    private int lastNumber;
    private boolean mayBeRead;

    private static final class Numbered extends WeakReference<Object> {
        final int number;

        Numbered(Object object, int number) {
            super(object);
            this.number = number;
        }
    }

    /** Notes an appender, handler or stream that receives log messages. */
    void addDestination(Object destination) {
        DetsimMode.enterReal();
        try {
            mayBeRead |= !CONSOLES.matcher(destination.getClass().getName()).matches();
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns the class and number of an object in a free call, or null if its hash code is to be shown. */
    @Nullable
    String describe(Object object) {
        if (mayBeRead) {
            return null;
        }
        boolean hasHash = DetsimHashes.stored(object) != 0 || DetsimHashes.seedIfShared(object);
        DetsimMode.enterReal();
        try {
            Numbered known = find(object);
            if ((known == null && (hasHash || overridesHashCode(object))) || !isInLogger()) {
                return null;
            }
            return object.getClass().getName() + "@" + (known == null ? add(object) : known).number;
        } finally {
            DetsimMode.exitReal();
        }
    }

    private @Nullable Numbered find(Object object) {
        for (Numbered numbered : objects) {
            if (numbered.refersTo(object)) {
                return numbered;
            }
        }
        return null;
    }

    private Numbered add(Object object) {
        if (objects.size() == REMEMBERED) {
            objects.removeLast();
        }
        objects.addFirst(new Numbered(object, ++lastNumber));
        return objects.getFirst();
    }

    private static boolean overridesHashCode(Object object) {
        return !object.getClass().isArray()
                && DetsimOverrides.overrides(object.getClass(), Object.class, "hashCode",
                        MethodType.methodType(int.class));
    }

    /** Returns whether a logger formats the object, with only logging libraries and the JDK in between. The program's code could keep the text. */
    private static boolean isInLogger() {
        return StackWalker.getInstance().walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                .takeWhile(name -> DetsimOrigin.isJdkName(name) || LIBRARIES.matcher(name).matches())
                .anyMatch(name -> LOGGERS.matcher(name).matches()));
    }
}
