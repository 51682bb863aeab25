package dev.detsim.tests.natives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The guards of native methods are invisible, and stop a call that has no library in a world. */
class GuardsTest {
    static class Codec {
        @Deprecated
        static native int size(long[] values);

        protected synchronized native void size(String text);

        void size() {
        }
    }

    @Test
    void reflectionShowsTheMethodsOfTheSource() throws NoSuchMethodException {
        assertThat(Stream.of(Codec.class.getDeclaredMethods()).filter(method -> method.getName().contains("size"))
                .map(Method::getModifiers).map(Modifier::toString))
                .containsExactlyInAnyOrder("static native", "protected synchronized native", "");
        assertThat(Codec.class.getDeclaredMethod("size", long[].class).getAnnotation(Deprecated.class)).isNotNull();
    }

    @Test
    void aCallWithoutALibraryFailsAsOnAPlainJvm() {
        assertThatThrownBy(() -> new Codec().size("")).isInstanceOf(UnsatisfiedLinkError.class);
        assertThat(AdmissionTest.run(_ -> new Codec().size("")).failure().orElseThrow())
                .isInstanceOf(UnsatisfiedLinkError.class);
    }
}
