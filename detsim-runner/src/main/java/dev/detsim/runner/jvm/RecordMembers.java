package dev.detsim.runner.jvm;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The accessible members of a record class. Looking them up takes far longer than using them, and a recording has millions of records. */
public record RecordMembers(Constructor<?> constructor, List<Method> accessors) {
    private static final ClassValue<RecordMembers> KNOWN = new ClassValue<>() {
        @Override
        protected RecordMembers computeValue(Class<?> type) {
            var accessors = Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
            accessors.forEach(accessor -> accessor.setAccessible(true));
            try {
                var constructor = type
                        .getDeclaredConstructor(accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return new RecordMembers(constructor, accessors);
            } catch (NoSuchMethodException impossible) {
                throw new IllegalStateException("the record [" + type + "] has no canonical constructor", impossible);
            }
        }
    };

    static RecordMembers of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Returns the components of a record, which may be null. */
    public static List<@Nullable Object> valuesOf(Record record) {
        var values = new ArrayList<@Nullable Object>();
        for (var accessor : of(record.getClass()).accessors) {
            try {
                values.add(accessor.invoke(record));
            } catch (ReflectiveOperationException impossible) {
                throw new IllegalStateException("cannot read " + accessor, impossible);
            }
        }
        return values;
    }
}
