package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;

import dev.detsim.Simulator;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.PreconditionViolationException;
import org.junit.platform.commons.annotation.Testable;

/** A simulation skips JUnit's searches for annotations only where they find nothing, and run no code of the program. */
@NullMarked
class JunitAnnotationsTest {
    private static final List<Class<? extends Annotation>> REPEATABLE =
            List.of(Tag.class, ExtendWith.class, ValueSource.class, ArgumentsSource.class);
    private static final List<Class<? extends Annotation>> SINGLE =
            List.of(Test.class, Testable.class, TestTemplate.class, BeforeEach.class, TempDir.class, Composed.class);

    @Retention(RetentionPolicy.RUNTIME)
    @Test
    @Tag("composed")
    @interface Composed {
    }

    @Tag("inherited")
    abstract static class Base {
    }

    /** It is abstract, so JUnit does not run it. */
    abstract static class Sample extends Base {
        @TempDir
        Path directory = Path.of("");

        void bare() {
        }

        @Test
        void plain() {
        }

        @Composed
        void composed() {
        }

        @BeforeEach
        @Tag("first")
        @Tag("second")
        void tagged() {
        }

        @ParameterizedTest
        @ValueSource(strings = "first")
        @ValueSource(strings = "second")
        void repeated() {
        }
    }

    @TwinTest
    void findsWhatAPlainJvmFinds(Seen seen) throws Exception {
        for (String method : List.of("bare", "plain", "composed", "tagged", "repeated", "plain")) {
            search(Sample.class.getDeclaredMethod(method), seen);
        }
        search(Sample.class.getDeclaredField("directory"), seen);
        search(Sample.class, seen);
    }

    private static void search(AnnotatedElement element, Seen seen) {
        SINGLE.forEach(type -> seen.answer(findAnnotation(element, type).isPresent()));
        REPEATABLE.forEach(type -> seen.answer(findAnnotation(element, type).isPresent()));
        REPEATABLE.forEach(type -> seen.answer(findRepeatableAnnotations(element, type).size()));
    }

    @Test
    void aSearchThatCannotSucceedIsSkipped() throws Exception {
        var method = Sample.class.getDeclaredMethod("plain");
        assertThat(findRepeatableAnnotations(method, Tag.class)).isNotSameAs(Collections.emptyList());
        Simulator.seed(0)
                .run(_ -> assertThat(findRepeatableAnnotations(method, Tag.class)).isSameAs(Collections.emptyList()));
    }

    @Test
    void aTypeThatIsNotRepeatableIsStillRejected() {
        var result = Simulator.seed(0)
                .result(_ -> findRepeatableAnnotations(Sample.class.getDeclaredMethod("plain"), Disabled.class));
        assertThat(result.failure()).containsInstanceOf(PreconditionViolationException.class);
    }

    /** JUnit compares the two annotations of the type {@link BrokenLevels.Level}, which initializes their enum. */
    @Test
    void aBrokenInitializerThatTheSearchRunsFailsEverySeed() {
        class Marked {
            @BrokenLevels.First
            @BrokenLevels.Second
            @SuppressWarnings("UnusedMethod") // The test finds it by reflection.
            void method() {
            }
        }
        for (int seed = 0; seed < 3; seed++) {
            var result = Simulator.seed(seed)
                    .result(_ -> findAnnotation(Marked.class.getDeclaredMethod("method"), Test.class));
            assertThat(result.failure().orElseThrow()).hasRootCauseInstanceOf(NumberFormatException.class);
        }
    }

    /** No other test of this module has the annotation, so the first run computes where it leads. */
    @Test
    void theFirstSearchIsLikeTheSecond() {
        class Marked {
            @EnabledForJreRange(min = JRE.JAVA_21)
            @SuppressWarnings("UnusedMethod") // The test finds it by reflection.
            void method() {
            }
        }
        Callable<Object> body = () -> findAnnotation(Marked.class.getDeclaredMethod("method"), Test.class);
        assertThat(Feature.use(body, 1)).doesNotContain(" failed ").isEqualTo(Feature.use(body, 1));
    }
}
