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

    /** Whether a call writes a field by a handle, unless it is {@code compareAndExchange}, which does not say whether it has. */
    static boolean isByHandle(String type, String method) {
        return (type.equals("java/lang/invoke/VarHandle") || type.startsWith(ATOMIC) && type.endsWith("FieldUpdater"))
                && (method.startsWith("set") || method.startsWith("lazySet") || method.startsWith("getAnd")
                        || method.endsWith("AndGet") || method.contains("ompareAndSet"));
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
