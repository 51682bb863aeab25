package dev.detsim.core.value;

import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/** Finds out which instance field a {@code VarHandle} stands for, or an {@code Atomic…FieldUpdater}. To be used in real mode. */
public final class FieldHandles {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** Programs have a few of them, as constants. */
    private static final int MOST = 64;
    private final List<Known> known = new ArrayList<>();

    private record Known(Object handle, Optional<Field> field) {
    }

    /** A field as it is now. */
    public record Written(String field, @Nullable Object value) {
    }

    /** What was written by a handle, if it stands for a field of the object. */
    public Optional<Written> written(Object handle, Object target) {
        return field(handle).filter(field -> field.getDeclaringClass().isInstance(target))
                .map(field -> new Written(field.getDeclaringClass().getName() + "." + field.getName(),
                        FieldReader.read(target, field.getDeclaringClass(), field.getName(), field.getType())));
    }

    /** Returns the name of the field that a handle stands for. */
    Optional<String> fieldName(Object handle) {
        return field(handle).map(Field::getName);
    }

    private Optional<Field> field(Object handle) {
        for (Known one : known) {
            if (one.handle == handle) {
                return one.field;
            }
        }
        Optional<Field> found = find(handle);
        if (known.size() < MOST) {
            known.add(new Known(handle, found));
        }
        return found;
    }

    /** Another JDK may have other members, and the type of a field may be missing: then such writes are not seen. */
    private static Optional<Field> find(Object handle) {
        try {
            return handle instanceof VarHandle var ? ofVarHandle(var) : ofUpdater(handle);
        } catch (InternalError | LinkageError unknown) {
            return Optional.empty();
        }
    }

    private static Optional<Field> ofVarHandle(VarHandle handle) {
        List<Class<?>> coordinates = handle.coordinateTypes();
        return coordinates.size() != 1 ? Optional.empty()
                : handle.describeConstable().flatMap(one -> Stream.of(coordinates.getFirst().getDeclaredFields())
                        .filter(field -> field.getName().equals(one.constantName())).findFirst());
    }

    private static Optional<Field> ofUpdater(Object updater) {
        Class<?> type = (Class<?>) U.getReference(updater, U.objectFieldOffset(updater.getClass(), "tclass"));
        long offset = U.getLong(updater, U.objectFieldOffset(updater.getClass(), "offset"));
        return Stream.of(type.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers()))
                .filter(field -> U.objectFieldOffset(field) == offset).findFirst();
    }
}
