package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.junit.Simulation;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Classes with members that cannot be loaded, since a library is missing that some use. */
class SimulationsTest {
    /** Stands for a class of the library. */
    static class Library {
    }

    static class Ordinary {
        static class Fast extends Library {
        }

        void use(Library library) {
            throw new AssertionError("nobody calls it with " + library);
        }
    }

    static class Simulated {
        static class Fast extends Library {
        }

        @Simulation
        void passes() {
            // is only looked for
        }
    }

    static class Unreadable extends Simulated {
        void use(Library library) {
            throw new AssertionError("nobody calls it with " + library);
        }
    }

    @Test
    void anOrdinaryClassIsLeftToOthers() throws Exception {
        assertThat(Simulations.areIn(TestClass.of(withoutLibrary(Ordinary.class)))).isFalse();
    }

    @Test
    void aSimulationBesideSuchAClassIsFound() throws Exception {
        assertThat(Simulations.areIn(TestClass.of(withoutLibrary(Simulated.class)))).isTrue();
    }

    @Test
    void aSimulationThatCannotBeSeenIsNotPassedOver() throws Exception {
        var type = withoutLibrary(Unreadable.class);
        assertThatThrownBy(() -> Simulations.areIn(TestClass.of(type))).isInstanceOf(NoClassDefFoundError.class)
                .hasMessageContaining("Library");
    }

    private static Class<?> withoutLibrary(Class<?> type) throws ClassNotFoundException {
        return new ClassLoader(SimulationsTest.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.equals(Library.class.getName())) {
                    throw new ClassNotFoundException(name);
                }
                return name.startsWith(SimulationsTest.class.getName() + "$") ? define(name)
                        : super.loadClass(name, resolve);
            }

            private Class<?> define(String name) throws ClassNotFoundException {
                var known = findLoadedClass(name);
                if (known != null) {
                    return known;
                }
                try (var file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                    var bytes = file.readAllBytes();
                    return defineClass(name, bytes, 0, bytes.length);
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        }.loadClass(type.getName());
    }
}
