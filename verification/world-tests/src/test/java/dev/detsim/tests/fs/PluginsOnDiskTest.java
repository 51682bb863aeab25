package dev.detsim.tests.fs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.tests.twin.Twin;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A class loader whose files exist only on a simulated disk. Each class of the plugin is in a place of its own, and is first needed in
 * another way, mostly while the JVM or the agent works outside the simulation.
 */
class PluginsOnDiskTest {
    private static final List<Class<?>> CLASSES = List.of(Plugin.class, Resolved.class, Derived.class, Reflected.class,
            Service.class, Proxied.class, Linked.class);
    private static final String RESOURCE = "greeting.txt";
    private static final String EXPECTED = "derived 1, Reflected, true, linked, hello";

    /** How the loader finds the classes. */
    enum Layout {
        JARS, MANIFEST, DIRECTORIES, PARENT, OWN_FIND_CLASS
    }

    /** The plugin's entry point. */
    public static final class Plugin implements Callable<String> {
        @Override
        public String call() throws Exception {
            Resolved resolved = getClass().getClassLoader() == null ? new Resolved() : new Derived();
            String reflected = getClass().getMethod("accept").getReturnType().getName();
            Object proxy = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Service.class},
                    (_, _, _) -> null);
            Function<Linked, String> linked = Linked::name;
            try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/" + RESOURCE))) {
                return String.join(", ", resolved.name(), reflected.substring(reflected.indexOf('$') + 1),
                        String.valueOf(proxy instanceof Service), linked.apply(new Linked()),
                        new String(in.readAllBytes(), UTF_8));
            }
        }

        public Reflected accept() {
            return new Reflected();
        }
    }

    public static class Resolved {
        static int calls;

        public String name() {
            return "resolved";
        }
    }

    public static final class Derived extends Resolved {
        @Override
        public String name() {
            return "derived " + ++calls;
        }
    }

    public static final class Reflected {
    }

    public interface Service {
        Proxied get();
    }

    public static final class Proxied {
    }

    public static final class Linked {
        public String name() {
            return "linked";
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void aPluginThatTheProgramHasWrittenFindsItsClasses(Layout layout, @TempDir Path root) throws Exception {
        Twin.Body body = seen -> {
            Path directory = Files.createTempDirectory(root, "plugin");
            install(layout, directory);
            seen.answer(run(layout, directory));
        };
        assertThat(Twin.real(body)).containsExactly(EXPECTED);
        Twin.simulated(2, List.of(EXPECTED), body);
    }

    @ParameterizedTest
    @EnumSource
    void aPluginThatWasCopiedToANodeFindsItsClasses(Layout layout, @TempDir Path host) throws Exception {
        install(layout, host);
        Path copy = Path.of("/tmp/plugin-on-node");
        RunResult result = Simulator.seed(1).result(sim -> assertThat(sim.node("a").copyIn(host, copy)
                .main(() -> Thread.sleep(60_000)).start().call(() -> run(layout, copy))).isEqualTo(EXPECTED));
        assertThat(result.failure()).isEmpty();
    }

    private static String run(Layout layout, Path directory) throws Exception {
        List<URL> places = new ArrayList<>();
        for (int i = 0; i <= CLASSES.size(); i++) {
            places.add(directory.resolve(place(layout, i)).toUri().toURL());
        }
        URL[] all = places.toArray(URL[]::new);
        URL[] first = {places.getFirst()};
        try (var parent = new URLClassLoader(places.subList(1, places.size()).toArray(URL[]::new), null);
                URLClassLoader loader = switch (layout) {
                    case JARS, DIRECTORIES -> new URLClassLoader(all, null);
                    case MANIFEST -> new URLClassLoader(first, null);
                    case PARENT -> new URLClassLoader(first, parent);
                    case OWN_FIND_CLASS -> new FileLoader(directory, places.getLast());
                }) {
            return (String) ((Callable<?>) loader.loadClass(Plugin.class.getName()).getConstructor().newInstance())
                    .call();
        }
    }

    /** Reads class files itself, and has a class path only for the resource. */
    private static final class FileLoader extends URLClassLoader {
        private final Path directory;

        FileLoader(Path directory, URL resources) {
            super(new URL[] {resources}, null);
            this.directory = directory;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            int index = CLASSES.stream().map(Class::getName).toList().indexOf(name);
            try {
                byte[] bytes = Files.readAllBytes(
                        directory.resolve(place(Layout.OWN_FIND_CLASS, index)).resolve(entry(name)));
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    private static void install(Layout layout, Path directory) throws IOException {
        for (int i = 0; i < CLASSES.size(); i++) {
            String entry = entry(CLASSES.get(i).getName());
            try (InputStream in = Objects.requireNonNull(Plugin.class.getResourceAsStream("/" + entry))) {
                write(layout, directory, i, entry, in.readAllBytes());
            }
        }
        write(layout, directory, CLASSES.size(), RESOURCE, "hello".getBytes(UTF_8));
    }

    private static void write(Layout layout, Path directory, int index, String entry, byte[] bytes) throws IOException {
        Path place = directory.resolve(place(layout, index));
        if (!place.toString().endsWith(".jar")) {
            Files.createDirectories(place.resolve(entry).getParent());
            Files.write(place.resolve(entry), bytes);
            return;
        }
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        if (layout == Layout.MANIFEST) {
            manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, place(layout, index + 1));
        }
        try (var jar = new JarOutputStream(Files.newOutputStream(place), manifest)) {
            jar.putNextEntry(new ZipEntry(entry));
            jar.write(bytes);
        }
    }

    private static String place(Layout layout, int index) {
        return "part" + index + (layout == Layout.DIRECTORIES || layout == Layout.OWN_FIND_CLASS ? "" : ".jar");
    }

    private static String entry(String className) {
        return className.replace('.', '/') + ".class";
    }
}
