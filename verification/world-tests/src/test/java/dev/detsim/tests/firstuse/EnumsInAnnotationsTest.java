package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * The JVM parses an annotation once. The run that does so must not initialize the annotation's enums earlier than other runs do. The
 * annotated classes are local, because JUnit would parse the annotations of member classes first.
 */
class EnumsInAnnotationsTest {
    enum Plain {
        LOW, HIGH;

        final long id = new Random().nextLong();
    }

    enum WithBodies {
        ONLY {
            @Override
            long id() {
                return ID;
            }
        };

        static final long ID = new Random().nextLong();

        abstract long id();
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Marked {
        Plain value();

        Plain[] others() default Plain.LOW;

        WithBodies body() default WithBodies.ONLY;
    }

    @Test
    void valuesThatAreNeverRead() {
        @Marked(Plain.HIGH)
        class Unread {
        }
        assertFirstUseIsLikeSecond(() -> Unread.class.isAnnotationPresent(Marked.class));
    }

    @Test
    void valuesThatAreReadLater() {
        @Marked(value = Plain.HIGH, others = {Plain.HIGH, Plain.LOW}, body = WithBodies.ONLY)
        class Read {
        }
        assertFirstUseIsLikeSecond(() -> {
            Marked marked = Read.class.getAnnotation(Marked.class);
            long between = new Random().nextLong();
            assertThat(marked.value()).isSameAs(Plain.HIGH);
            assertThat(marked.others()).containsExactly(Plain.HIGH, Plain.LOW);
            assertThat(Marked.class.getMethod("body").getDefaultValue()).isSameAs(WithBodies.ONLY);
            return List.of(between, marked.value().id, marked.body().id());
        });
        assertThat(Read.class.getAnnotation(Marked.class).body()).isSameAs(WithBodies.ONLY);
    }

    private static void assertFirstUseIsLikeSecond(Callable<Object> body) {
        assertThat(Feature.use(body, 1)).doesNotContain(" failed ").isEqualTo(Feature.use(body, 1));
    }
}
