package dev.detsim.tests.firstuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.constant.ModuleDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.ResourceBundle;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JVM opens each module once, and caches searches for resources. The run that does this work must be like the later ones. */
@Tag("slow")
class ModuleResourcesTest {
    @Test
    void theFirstLookupIsLikeTheSecond(@TempDir Path directory) throws Exception {
        Path patch = Files.createDirectory(directory.resolve("patch"));
        String modulePath = String.join(File.pathSeparator, explodedModule(directory, "exploded").toString(),
                jarModule(directory, "packed").toString(), jarModule(directory, "patched").toString());
        List<String> options = Stream.concat(AnotherJvm.agent(), Stream.of("--module-path=" + modulePath,
                "--add-modules=ALL-MODULE-PATH", "--patch-module=patched=" + patch)).toList();

        List<String> lines = AnotherJvm.run(options, Lookups.class, List.of()).succeeded();

        List<String> first = marked(lines, "first ");
        assertThat(first).map(line -> line.replaceFirst(".* ns (.*) then .*", "$1"))
                .containsExactly("patched", "packed", "exploded", "exploded", "1", "null", "0", "packed", "null");
        assertThat(marked(lines, "second ")).isEqualTo(first);
    }

    private static List<String> marked(List<String> lines, String mark) {
        return lines.stream().filter(line -> line.startsWith(mark)).map(line -> line.substring(mark.length())).toList();
    }

    private static Path explodedModule(Path directory, String name) throws IOException {
        Path root = Files.createDirectory(directory.resolve(name));
        Files.write(root.resolve("module-info.class"), ClassFile.of().buildModule(ModuleAttribute.of(
                ModuleDesc.of(name), module -> module.requires(ModuleDesc.of("java.base"), 0, null))));
        Files.writeString(root.resolve(name + ".properties"), "name=" + name);
        return root;
    }

    private static Path jarModule(Path directory, String name) throws IOException {
        Path jar = directory.resolve(name + ".jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(name + ".properties"));
            out.write(("name=" + name).getBytes(UTF_8));
        }
        return jar;
    }

    /** Runs each kind of lookup in two worlds. Those in a single module come first, because a search opens all modules. */
    static final class Lookups {
        private Lookups() {
        }

        public static void main(String[] args) {
            ClassLoader loader = ClassLoader.getSystemClassLoader();
            List<Callable<Object>> lookups = List.of(() -> readFromModule("patched"), () -> readFromModule("packed"),
                    () -> readFromModule("exploded"), () -> read(loader.getResourceAsStream("exploded.properties")),
                    () -> Collections.list(loader.getResources("patched.properties")).size(),
                    () -> String.valueOf(loader.getResource("missing.txt")),
                    () -> ServiceLoader.load(Runnable.class).stream().count(),
                    () -> ResourceBundle.getBundle("packed").getString("name"),
                    () -> String.valueOf(ClassLoader.getPlatformClassLoader().getResource("absent.txt")));
            for (Callable<Object> lookup : lookups) {
                System.out.println("first " + Feature.use(lookup, 1));
                System.out.println("second " + Feature.use(lookup, 1));
            }
        }

        private static String readFromModule(String name) throws IOException {
            return read(ModuleLayer.boot().findModule(name).orElseThrow().getResourceAsStream(name + ".properties"));
        }

        private static String read(InputStream resource) throws IOException {
            try (resource) {
                return new String(resource.readAllBytes(), UTF_8).substring("name=".length());
            }
        }
    }
}
