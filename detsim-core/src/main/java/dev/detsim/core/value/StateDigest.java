package dev.detsim.core.value;

import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.ProgramFrames;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * A checksum of the changeable state that a field leads to, which is equal for equal states in different processes. It reads fields directly,
 * so it runs no code of the program and takes no lock. Use it in real mode.
 *
 * <p>It is a sum, because the order of a hash table can differ between processes. It leaves out what only final fields lead to, which cannot have
 * been written, and what mere reading changes: the cached views of maps, locks, loggers and random number generators. It goes level by level,
 * and stops before the level that would exceed {@value #MOST_OBJECTS} objects.
 */
public final class StateDigest {
    private static final int MOST_OBJECTS = 512;
    private static final int BYTES_PER_OBJECT = 32;
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final Pattern OPAQUE = Pattern.compile(
            "(?!java\\.util\\.)(javax?|jdk|sun|com\\.sun)\\..*|java\\.util\\.(regex|concurrent\\.locks)\\..*|.*(Logger|Random).*");
    private static final ClassValue<List<Part>> PARTS = new ClassValue<>() {
        @Override
        protected List<Part> computeValue(Class<?> type) {
            return partsOf(type);
        }
    };

    private List<Reached> next = new ArrayList<>();
    private long sum;
    private int work;

    /** A field of an object; its {@code key} tells it from other fields. */
    private record Part(long offset, Class<?> type, long key, boolean isFinal) {
        static Part of(Field field, boolean isFinal) {
            return new Part(U.objectFieldOffset(field), field.getType(), field.getName().hashCode(), isFinal);
        }
    }

    private record Reached(Object object, long key, boolean isChangeable) {
    }

    /** Computes the digest of a field of an object. A holder's fields are never final, so the caller says whether the declared field is. */
    public StateDigest(Object owner, Field field, boolean isFinal) {
        read(owner, Part.of(field, isFinal), false);
        while (!next.isEmpty() && work + next.size() <= MOST_OBJECTS) {
            var level = next;
            next = new ArrayList<>();
            work += level.size();
            level.forEach(this::visit);
        }
    }

    /** Returns the checksum, which is 0 if nothing can change. */
    public long value() {
        return sum;
    }

    /** Returns the cost of the digest, as a number of objects. */
    public int work() {
        return work;
    }

    private void read(Object owner, Part part, boolean isChangeable) {
        if (part.type.isPrimitive()) {
            add(part.key, DetsimFields.bits(owner, part.offset, part.type), isChangeable || !part.isFinal);
        } else {
            reach(U.getReference(owner, part.offset), part.key, isChangeable || !part.isFinal);
        }
    }

    private void add(long key, long bits, boolean isChangeable) {
        sum += isChangeable ? Draws.mix(Draws.mix(key) + bits) : 0;
    }

    private void reach(@Nullable Object object, long key, boolean isChangeable) {
        if (object != null) {
            next.add(new Reached(object, key, isChangeable));
        }
    }

    private void visit(Reached reached) {
        Object object = reached.object;
        Class<?> type = object.getClass();
        if (object instanceof Object[] elements) {
            work += elements.length / BYTES_PER_OBJECT;
            Arrays.stream(elements).limit(MOST_OBJECTS * 4L)
                    .forEach(element -> reach(element, reached.key, reached.isChangeable));
        } else if (type.isArray()) {
            add(reached.key, hashOfPrimitives(object), true);
        } else if (type.getClassLoader() == null && isValue(object)) {
            add(reached.key, object.toString().hashCode(), reached.isChangeable || object instanceof StringBuilder);
        } else {
            add(reached.key, (object instanceof Enum<?> constant ? constant.name() : "").hashCode(),
                    reached.isChangeable);
            for (Part part : PARTS.get(type)) {
                read(object, part, reached.isChangeable);
            }
        }
    }

    private static boolean isValue(Object object) {
        return object instanceof String || object instanceof StringBuilder || object instanceof Boolean
                || object instanceof Character || object instanceof Temporal || object instanceof TemporalAmount
                || (object instanceof Number && !object.getClass().getName().startsWith("java.util."));
    }

    private long hashOfPrimitives(Object array) {
        Class<?> type = array.getClass();
        long bytes = Math.min((long) java.lang.reflect.Array.getLength(array) * U.arrayIndexScale(type),
                (long) MOST_OBJECTS * BYTES_PER_OBJECT);
        long hash = 0;
        for (long at = U.arrayBaseOffset(type), end = at + bytes; at < end; at++) {
            hash = hash * 31 + U.getByte(array, at);
        }
        work += (int) (bytes / BYTES_PER_OBJECT);
        return hash;
    }

    private static List<Part> partsOf(Class<?> type) {
        var parts = new ArrayList<Part>();
        boolean isImmutable = type.getName().startsWith("java.util.ImmutableCollections");
        for (Class<?> level = type; level != null && !isOpaque(level); level = level.getSuperclass()) {
            for (Field field : DetsimFields.declared(level, false)) {
                if (!isCache(field)) {
                    boolean isFinal = Modifier.isFinal(field.getModifiers());
                    parts.add(Part.of(field, isImmutable || (isFinal && !field.getType().isArray())));
                }
            }
        }
        return parts;
    }

    private static boolean isOpaque(Class<?> type) {
        return OPAQUE.matcher(type.getName()).matches() || ProgramFrames.isDetsim(type.getName());
    }

    /** Returns whether a field of the JDK holds a hash code, or a view of a map such as its {@code keySet}. */
    private static boolean isCache(Field field) {
        Class<?> type = field.getType();
        boolean isView =
                Map.class.isAssignableFrom(field.getDeclaringClass()) && !Modifier.isFinal(field.getModifiers())
                        && (type.isInterface() || type.isMemberClass())
                        && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
        return field.getDeclaringClass().getClassLoader() == null && (isView || field.getName().equals("hash"));
    }
}
