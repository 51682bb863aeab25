package dev.detsim.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Type;

/** Tests of the cache of JDK superclasses. */
class JdkSuperclassesTest {
    private static final String PARENT = Type.getInternalName(Parent.class);
    private static final String CHILD = Type.getInternalName(Child.class);
    private final JdkSuperclasses superclasses = new JdkSuperclasses();
    private final List<String> reads = new ArrayList<>();
    private final ClassLoader loader = new ClassLoader(JdkSuperclassesTest.class.getClassLoader()) {
        @Override
        public @Nullable InputStream getResourceAsStream(String name) {
            reads.add(name);
            return super.getResourceAsStream(name);
        }
    };

    static class Parent extends ThreadLocal<String> {
    }

    static final class Child extends Parent {
    }

    @Test
    void readsEachClassFileOnce() {
        for (String type : List.of(CHILD, PARENT, CHILD, "java/lang/ThreadLocal")) {
            assertThat(superclasses.in(loader).apply(type)).isEqualTo("java/lang/ThreadLocal");
        }
        assertThat(reads).containsExactly(CHILD + ".class", PARENT + ".class");
    }

    @Test
    void aClassThatOneLoaderLacksIsStillFoundInAnother() {
        assertThat(superclasses.in(null).apply(CHILD)).isEqualTo("java/lang/Object");
        assertThat(superclasses.in(loader).apply(CHILD)).isEqualTo("java/lang/ThreadLocal");
    }
}
