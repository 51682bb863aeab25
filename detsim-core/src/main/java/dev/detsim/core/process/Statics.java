package dev.detsim.core.process;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.logging.LogManager;
import org.jspecify.annotations.Nullable;

/** The static fields of the JDK in one process, each from its first read or write on. */
final class Statics extends DetsimStaticFields {
    private static final Object NULL = new Object();
    private static final String PROPERTIES = "java/lang/System.props";
    private static final String MANAGER_OF_LOGGING_BEAN = "java/util/logging/Logging.logManager";
    /** Never iterated. This object's monitor guards the collections: the race detector would take the lock of a JDK wrapper for the program's. */
    private final Map<String, Object> values = new HashMap<>();
    /** The classes whose initialisers have run again in this process, or run now. */
    private final Set<String> initialized = new HashSet<>();
    /** Fields that were written before that, and keep their values. */
    private final Set<String> writtenBefore = new HashSet<>();
    private final FirstValues first;

    Statics(FirstValues first) {
        this.first = first;
    }

    /**
     * Returns throwaway fields for a class initializer that runs once per JVM: those of a new process with a copy of this one's system
     * properties. If it used the fields of the calling process, the first run in a JVM would find caches filled and defaults fixed that all
     * later runs have yet to fill: {@code JceSecurity}, for example, looks up the URL handler for HTTP.
     */
    Statics scratch() {
        Statics scratch = new Statics(first);
        if (get(PROPERTIES) instanceof Properties properties) {
            scratch.values.put(PROPERTIES, properties.clone());
        }
        return scratch;
    }

    /** Drops the values of a process that has no thread left. */
    synchronized void clear() {
        values.clear();
        initialized.clear();
    }

    @Override
    public Object read(String field, Object real, int begin) {
        if (field.equals(MANAGER_OF_LOGGING_BEAN)) {
            return LogManager.getLogManager(); // within make(), this would return the JVM's own
        }
        Object value = begin == DetsimProcess.INITIAL ? initial(field, real) : get(field);
        if (value == null) {
            Object made = make(field, real, begin);
            Object other = putIfAbsent(field, made == null ? NULL : made);
            value = other == null ? made : other;
        }
        return value == NULL ? null : value;
    }

    /**
     * Like a class initialiser: where the JDK's own initialiser runs in the world, what it needs first is made within it, and
     * in later worlds outside of it, which must be the same.
     */
    private Object make(String field, Object real, int begin) {
        DetsimMode.enterInitializer(field);
        try {
            return first.of(field, real, begin);
        } finally {
            DetsimMode.exitInitializer(null);
        }
    }

    /** What the initialiser of the class has set; while it runs, null or 0, as in any JVM. */
    private Object initial(String field, Object real) {
        Object value = get(field);
        String type = typeOf(field);
        if (value != null || !beginInitializer(type)) {
            return value == null ? zero(real) : value;
        }
        DetsimMode.enterInitializer(type + ".again");
        try {
            InitializerCopy.run(type);
        } finally {
            DetsimMode.exitInitializer(null);
        }
        return initial(field, real);
    }

    private synchronized @Nullable Object get(String field) {
        return values.get(field);
    }

    private synchronized @Nullable Object putIfAbsent(String field, Object value) {
        return values.putIfAbsent(field, value);
    }

    private synchronized boolean beginInitializer(String type) {
        return initialized.add(type);
    }

    private static Object zero(Object real) {
        return switch (real) {
            case Boolean _ -> false;
            case Integer _ -> 0;
            case Long _ -> 0L;
            case null, default -> NULL;
        };
    }

    private static String typeOf(String field) {
        return field.substring(0, field.lastIndexOf('.'));
    }

    @Override
    public synchronized void initialize(String field, Object value) {
        if (!writtenBefore.contains(field)) {
            values.put(field, value == null ? NULL : value);
        }
    }

    @Override
    public synchronized void write(String field, Object value) {
        if (!initialized.contains(typeOf(field))) {
            writtenBefore.add(field);
        }
        values.put(field, value == null ? NULL : value);
    }

    synchronized boolean has(String field) {
        return values.containsKey(field);
    }
}
