package dev.detsim.tests.points;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.points.spellings.Spellings;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Scheduling points follow what is called, not how the call is spelled: in the project's own classes and in a library. */
class SpellingsTest {
    private static final int SEEDS = 300;
    private static final int ATOMIC_SEEDS = 25;
    private static URLClassLoader library;

    enum Source {
        DIRECTORY, JAR;

        Method method(String name, Class<?>... parameters) throws ReflectiveOperationException {
            return (this == JAR ? library.loadClass(Spellings.class.getName()) : Spellings.class).getMethod(name,
                    parameters);
        }
    }

    @BeforeAll
    static void packTheSpellings(@TempDir Path directory) throws IOException, URISyntaxException {
        Path jar = directory.resolve("spellings.jar");
        Path classes = Path.of(Spellings.class.getResource("Spellings.class").toURI()).getParent();
        try (var out = new JarOutputStream(Files.newOutputStream(jar)); var files = Files.list(classes)) {
            for (Path file : files.toList()) {
                out.putNextEntry(
                        new JarEntry(Spellings.class.getPackageName().replace('.', '/') + "/" + file.getFileName()));
                Files.copy(file, out);
            }
        }
        library = new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    }

    @AfterAll
    static void closeTheJar() throws IOException {
        library.close();
    }

    static Stream<Arguments> threadSafe() {
        return Stream.of(Source.values())
                .flatMap(source -> Spellings.threadSafe().stream().map(name -> Arguments.of(source, name)));
    }

    static Stream<Arguments> all() {
        return Stream.concat(threadSafe(),
                Spellings.plain().stream().map(name -> Arguments.of(Source.DIRECTORY, name)));
    }

    /** Returns how many threads win under each seed. Any other failure of a run fails the test. */
    private static Stream<Integer> winners(Source source, String name, boolean atomically)
            throws ReflectiveOperationException {
        Method race = source.method("winners", String.class, boolean.class);
        return LongStream.range(0, atomically ? ATOMIC_SEEDS : SEEDS).mapToObj(seed -> {
            int[] winners = new int[1];
            Simulator.seed(seed).named(name).run(_ -> winners[0] = (int) race.invoke(null, name, atomically));
            return winners[0];
        });
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("all")
    void theRaceIsFound(Source source, String name) throws Exception {
        assertThat(winners(source, name, false).anyMatch(winners -> winners == 2)).as(name).isTrue();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("all")
    void theAtomicVersionPasses(Source source, String name) throws Exception {
        assertThat(winners(source, name, true)).as(name).containsOnly(1);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("threadSafe")
    void aSpinLoopEnds(Source source, String name) throws Exception {
        Method spin = source.method("spin", String.class);

        assertThat(Simulator.seed(1).result(_ -> spin.invoke(null, name)).failure()).as(name).isEmpty();
    }

    /** Shows that the jar counts as a library, so that the other tests cannot pass by its plain memory. */
    @Test
    void aLibraryHasNoPointsAtPlainObjects() throws Exception {
        assertThat(winners(Source.JAR, "ByteBuffer", false)).containsOnly(1);
    }

    /** In a new class loader, each access is a point, so any work that only the first run does changes its hash. */
    @Tag("slow")
    @Test
    void theFirstRunOfASeedEqualsTheSecond() throws Exception {
        URL classes = Spellings.class.getProtectionDomain().getCodeSource().getLocation();
        var eachAccess =
                RunOptions.of(PlanText.parse("format 2\nswitches accesses 0 starts 0 others 0 with plain memory"));
        try (var fresh = new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
            Method race = fresh.loadClass(Spellings.class.getName()).getMethod("winners", String.class, boolean.class);
            for (String name : Stream.concat(Spellings.threadSafe().stream(), Spellings.plain().stream()).toList()) {
                SimBody body = _ -> race.invoke(null, name, false);
                RunResult first = Worlds.run(eachAccess, body);

                assertThat(first.failure()).as(name).isEmpty();
                assertThat(Worlds.run(eachAccess, body).hash()).as(name).isEqualTo(first.hash());
            }
        }
    }

    @Test
    void reflectionShowsOnlyTheDeclaredInterfaces() throws ClassNotFoundException {
        Class<?> type = Class.forName(Spellings.class.getPackageName() + ".InheritedCalls$Hits");

        assertThat(List.of(type.getInterfaces())).extracting(Class::getSimpleName).containsExactly("Counter");
        assertThat(type.getGenericInterfaces()).hasSize(1);
    }
}
