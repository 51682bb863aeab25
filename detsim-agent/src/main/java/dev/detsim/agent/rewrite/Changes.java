package dev.detsim.agent.rewrite;

import java.util.List;
import java.util.Set;

/** The names of methods that change a collection, a builder, a format or a calendar: formats change the calendar that they keep. */
final class Changes {
    private static final List<String> BEGINNINGS = List.of("add", "put", "remove", "clear", "set", "offer", "poll",
            "push", "pop", "append", "insert", "delete", "replace", "compute", "merge", "retain", "sort", "roll",
            "format",
            "parse", "reverse", "getTime", "flip", "and", "or", "xor");

    /** Methods that begin like those, and change nothing. */
    private static final Set<String> QUERIES = Set.of("reversed", "getTimeZone");

    /** Methods of {@code Collections} that change their first argument. */
    private static final Set<String> OF_ARGUMENT =
            Set.of("sort", "shuffle", "reverse", "swap", "fill", "rotate", "addAll", "replaceAll");

    /** Methods of concurrent objects that change their state, and begin with none of the prefixes above. */
    private static final Set<String> CONCURRENT = Set.of("take", "drainTo", "countDown", "complete",
            "completeExceptionally", "cancel", "acquire", "tryAcquire", "release", "increment", "decrement", "reset",
            "accumulate", "close", "shutdown", "shutdownNow", "lazySet", "compareAndExchange");

    private static final String ATOMIC = "java/util/concurrent/atomic/Atomic";
    /** What the type of a collection is called, whatever it is made for. */
    private static final List<String> COLLECTIONS =
            List.of("List", "Set", "Map", "Queue", "Deque", "Collection", "Vector",
                    "Hashtable", "Stack");

    private Changes() {
    }

    static boolean isOne(String method) {
        return !QUERIES.contains(method) && BEGINNINGS.stream().anyMatch(method::startsWith);
    }

    /** Returns whether a method may change a JDK object of any stateful kind, including synchronizers and atomic objects. */
    static boolean isWrite(String method) {
        return isOne(method) || CONCURRENT.contains(method) || isAtomicUpdate(method);
    }

    private static boolean isAtomicUpdate(String method) {
        return method.startsWith("getAnd") || method.endsWith("AndGet") || method.contains("ompareAndSet");
    }

    /** Whether a call writes a field by a handle, unless it is {@code compareAndExchange}, which does not say whether it has. */
    static boolean isByHandle(String type, String method) {
        return (type.equals("java/lang/invoke/VarHandle") || type.startsWith(ATOMIC) && type.endsWith("FieldUpdater"))
                && (method.startsWith("set") || method.startsWith("lazySet") || isAtomicUpdate(method));
    }

    /** Whether a call may change a collection or an atomic object, by its internal name, that a field holds. */
    static boolean isOfHeldObject(String type, String method) {
        if (type.startsWith(ATOMIC)) {
            return !type.endsWith("Updater") && (!method.startsWith("get") || method.startsWith("getAnd"));
        }
        return type.startsWith("java/util/") && COLLECTIONS.stream().anyMatch(type::endsWith)
                && (isOne(method) || method.equals("take") || method.equals("drainTo"));
    }

    static boolean isOfArgument(String method) {
        return OF_ARGUMENT.contains(method);
    }
}
