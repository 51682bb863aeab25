package dev.detsim.junit.suite;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestDescriptor;

/**
 * Predicts whether an engine may skip a class as a whole. Any other class is reported as started before its sweep, so that the build
 * attributes the sweep's time and output to it. If such a class is skipped after all, each of its tests is reported as skipped instead.
 */
final class SkipHints {
    private static final Pattern CONDITION = Pattern.compile("(Disabled|Enabled|Ignore|Requires).*");

    private SkipHints() {
    }

    static boolean mayBeSkipped(TestDescriptor top) {
        return TestTree.classOf(top).filter(type -> Couplings.annotations(type)
                .anyMatch(each -> CONDITION.matcher(each.annotationType().getSimpleName()).matches())
                || (TestTree.engineOf(top.getUniqueId()).equals(TestMethod.JUPITER) && Jupiter.hasCondition(type)))
                .isPresent();
    }

    /** A class of its own, because a project need not have Jupiter. */
    private static final class Jupiter {
        static boolean hasCondition(Class<?> type) {
            var fields = ReflectionSupport.findFields(type, ModifierSupport::isStatic, HierarchyTraversalMode.TOP_DOWN);
            Stream<Class<?>> declared = Stream.<AnnotatedElement>concat(Stream.of(type), fields.stream())
                    .flatMap(element -> AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream())
                    .flatMap(extended -> Stream.of(extended.value()));
            Stream<Class<?>> registered = fields.stream()
                    .filter(field -> AnnotationSupport.isAnnotated(field, RegisterExtension.class)).map(Field::getType);
            return Stream.concat(declared, registered)
                    .anyMatch(one -> ExecutionCondition.class.isAssignableFrom(one)
                            || one.isAssignableFrom(Extension.class));
        }
    }
}
