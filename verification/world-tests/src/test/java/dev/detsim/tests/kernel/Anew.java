package dev.detsim.tests.kernel;

import java.net.URL;
import java.net.URLClassLoader;

/** A loader that makes the nested classes of {@link PinnedTest} once more, so that the JVM initialises them again. */
public final class Anew extends URLClassLoader {
    public Anew() {
        super(new URL[] {PinnedTest.class.getProtectionDomain().getCodeSource().getLocation()},
                PinnedTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith(PinnedTest.class.getName() + "$") ? findClass(name) : super.loadClass(name, resolve);
    }

    /** Has a class sleep in its initialiser, which keeps the carrier of the caller. */
    public static void sleepInInitialiser() throws Exception {
        try (Anew anew = new Anew()) {
            Class.forName(PinnedTest.Sleeper.class.getName(), true, anew);
        }
    }
}
