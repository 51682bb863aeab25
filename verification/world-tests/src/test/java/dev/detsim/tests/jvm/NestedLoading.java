package dev.detsim.tests.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.io.InputStream;
import java.rmi.server.UID;

/** Needs a class of the JDK for the first time while the agent rewrites another class, for which it asks a class loader. */
final class NestedLoading {
    private static final int HEXADECIMAL = 16;

    private NestedLoading() {
    }

    /** Loaded by a loader of its own. */
    static final class Empty {
    }

    /** Answers the agent, which is in its transformer then. */
    private static final class Loader extends ClassLoader {
        private Class<?> needed;

        Loader() {
            super(null);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = file(name.replace('.', '/') + ".class")) {
                byte[] classFile = in.readAllBytes();
                return defineClass(name, classFile, 0, classFile.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        @Override
        public InputStream getResourceAsStream(String name) {
            needed = UID.class;
            return file(name);
        }

        private static InputStream file(String name) {
            return NestedLoading.class.getClassLoader().getResourceAsStream(name);
        }
    }

    /** Prints what the loader needed, and whether an identifier that is made of the time has that of the world. */
    public static void main(String[] args) {
        RunResult result = Worlds.run(RunOptions.of(1), sim -> {
            Loader loader = new Loader();
            Class.forName(Empty.class.getName(), true, loader);
            long time = Long.parseLong(new UID().toString().split(":")[1], HEXADECIMAL);
            System.out.println(loader.needed + " of the world: " + (time <= System.currentTimeMillis()));
        });
        result.failure().ifPresent(e -> {
            throw new AssertionError(e);
        });
    }
}
