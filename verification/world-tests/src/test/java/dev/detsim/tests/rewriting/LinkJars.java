package dev.detsim.tests.rewriting;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads and links every class of some jars, so that the JVM verifies it. No class is initialised. Prints a line for each class that is
 * rejected, each class that the agent could not rewrite in full, and each jar.
 */
final class LinkJars {
    private static final String CLASS = ".class";

    private LinkJars() {
    }

    /** Arguments: {@code OWN} or {@code SHARED}; a file that lists all jars, which provide missing classes; the jars to link. */
    public static void main(String[] args) throws Exception {
        boolean own = args[0].equals("OWN");
        Map<String, JarFile> all = new HashMap<>();
        for (String jar : Files.readAllLines(Path.of(args[1]))) {
            all.putAll(index(jar));
        }
        Loader others = new Loader(all, own, null);
        for (String jar : List.of(args).subList(2, args.length)) {
            Map<String, JarFile> classes = index(jar);
            Loader loader = new Loader(classes, own, others);
            long linked = classes.keySet().stream().filter(name -> links(jar, name, loader)).count();
            System.out.println("linked " + linked + " of " + classes.size() + " " + jar);
        }
        printGaps();
    }

    private static Map<String, JarFile> index(String path) throws IOException {
        JarFile jar = new JarFile(path, false);
        Map<String, JarFile> classes = new TreeMap<>();
        jar.stream().map(JarEntry::getName)
                .filter(name -> name.endsWith(CLASS) && !name.contains("-") && !name.startsWith("java/"))
                .forEach(name -> classes.put(name, jar));
        return classes;
    }

    private static boolean links(String jar, String file, Loader loader) {
        String name = file.substring(0, file.length() - CLASS.length()).replace('/', '.');
        try {
            link(Class.forName(name, false, loader));
            Class<?> holder = loader.loaded(name + "$$Statics");
            if (holder != null) {
                link(holder);
            }
            return true;
        } catch (VerifyError | ClassFormatError rejected) {
            System.out.println(
                    "rejected " + jar + " " + name + "\t" + rejected.toString().lines().findFirst().orElse(""));
            return false;
        } catch (ClassNotFoundException | LinkageError dependencyIsMissing) {
            return false;
        }
    }

    /** HotSpot links a class before it lists its members. */
    private static void link(Class<?> type) {
        var _ = type.getConstructors();
    }

    private static void printGaps() throws ReflectiveOperationException {
        try {
            Set<?> gaps = (Set<?>) Class.forName("java.lang.DetsimClasses").getField("gaps").get(null);
            gaps.forEach(gap -> System.out.println("gap " + gap.toString().replace('\n', '\t')));
        } catch (ClassNotFoundException noAgent) {
            System.out.println("no agent");
        }
    }

    /** Prefers the classes of the JDK, then its own. The agent takes classes from a directory for the project's own. */
    private static final class Loader extends ClassLoader {
        private final Map<String, JarFile> classes;
        private final @Nullable Loader others;
        private final @Nullable ProtectionDomain domain;

        Loader(Map<String, JarFile> classes, boolean own, @Nullable Loader others) throws IOException {
            super(getPlatformClassLoader());
            this.classes = classes;
            this.others = others;
            var directory = Path.of("").toAbsolutePath().toUri().toURL();
            domain = own ? new ProtectionDomain(new CodeSource(directory, new CodeSigner[0]), null) : null;
        }

        @Nullable
        Class<?> loaded(String name) {
            return findLoadedClass(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            String file = name.replace('.', '/') + CLASS;
            if (others != null && !classes.containsKey(file)) {
                return others.loadClass(name);
            }
            try (InputStream in = getResourceAsStream(file)) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] classFile = in.readAllBytes();
                return defineClass(name, classFile, 0, classFile.length, domain);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public @Nullable InputStream getResourceAsStream(String name) {
            JarFile jar = classes.get(name);
            if (jar == null) {
                return others == null ? null : others.getResourceAsStream(name);
            }
            try {
                return jar.getInputStream(jar.getEntry(name));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
