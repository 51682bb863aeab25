package dev.detsim.junit.engine;

import dev.detsim.junit.Simulation;
import dev.detsim.tests.parity.Probes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Loads the samples a second time, with {@code @Test} in place of {@code @Simulation}, and without {@code @AlsoSimulated}. */
final class PlainCopies extends ClassLoader {
    private static final PlainCopies LOADER = new PlainCopies();

    private PlainCopies() {
        super(PlainCopies.class.getClassLoader());
    }

    static Class<?> of(Class<?> sample) {
        try {
            return LOADER.loadClass(sample.getName());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(Probes.class.getPackageName())) {
            return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        return loaded == null ? define(name) : loaded;
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        try (var file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .replace(constant(Simulation.class.descriptorString()), constant(Test.class.descriptorString()))
                    .replace(constant("Ldev/detsim/tests/parity/AlsoSimulated;"), constant("Lmissing/Annotation;"))
                    .getBytes(StandardCharsets.ISO_8859_1);
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Returns a short text as the constant pool stores it, after its length. */
    private static String constant(String text) {
        return "\0" + (char) text.length() + text;
    }
}
