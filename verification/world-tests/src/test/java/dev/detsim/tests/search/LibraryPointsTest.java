package dev.detsim.tests.search;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntSupplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Some seeds preempt threads at the plain memory of libraries. */
class LibraryPointsTest {
    private static long failures(Class<?> library) {
        return LongStream.range(0, 500)
                .mapToObj(seed -> RunOptions.of(PlanText.parse("format 5\nseed " + seed)))
                .map(options -> Worlds.run(options, _ -> {
                    var shared = (IntSupplier) library.getConstructor().newInstance();
                    Runnable use = () -> assertThat(shared.getAsInt()).isOne();
                    var other = Thread.ofPlatform().start(use);
                    use.run();
                    other.join();
                })).filter(run -> !run.passed()).count();
    }

    @Test
    void aLazyInitializationInAJarIsFound(@TempDir Path directory) throws Exception {
        var name = LazyLibrary.class.getName().replace('.', '/') + ".class";
        var jar = directory.resolve("library.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar));
                var in = requireNonNull(LazyLibrary.class.getResourceAsStream("/" + name))) {
            out.putNextEntry(new JarEntry(name));
            in.transferTo(out);
        }
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            var library = loader.loadClass(LazyLibrary.class.getName());

            assertThat(failures(library)).isPositive();
        }
    }
}
