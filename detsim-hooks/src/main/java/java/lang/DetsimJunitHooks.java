package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.annotation.Annotation;
import java.lang.annotation.Repeatable;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The hooks of JUnit's searches for annotations. They answer only searches that cannot find anything, and return null for all others. */
public final class DetsimJunitHooks {
    private DetsimJunitHooks() {
    }

    /** {@code AnnotationUtils.findAnnotation}. */
    @SuppressWarnings("NullableOptional") // An entry hook returns null to let the method run.
    public static @Nullable Optional<?> findAnnotation(@Nullable AnnotatedElement element, @Nullable Class<?> type) {
        return type != null && lacks(element, type) ? Optional.empty() : null;
    }

    /** {@code AnnotationUtils.findRepeatableAnnotations}, which rejects a type that is not repeatable. */
    public static @Nullable List<?> findRepeatableAnnotations(@Nullable AnnotatedElement element,
            @Nullable Class<?> type) {
        return type != null && lacks(element, type) && type.isAnnotationPresent(Repeatable.class)
                ? Collections.emptyList() : null;
    }

    /** Only the JDK implements these elements, and they inherit no annotations. */
    private static boolean lacks(@Nullable AnnotatedElement element, Class<?> type) {
        if (!(element instanceof Executable || element instanceof Field) || !DetsimMode.inWorld()) {
            return false;
        }
        for (Annotation annotation : element.getDeclaredAnnotations()) {
            if (DetsimMetaAnnotations.mayLeadTo(annotation.annotationType(), type)) {
                return false;
            }
        }
        return true;
    }
}
