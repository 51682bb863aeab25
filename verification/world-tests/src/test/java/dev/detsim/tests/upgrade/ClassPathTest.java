package dev.detsim.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Exit;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a class path of its own finds there what a JVM finds that is started with it. */
class ClassPathTest {
    private static final String MAIN = "probe.Probe";
    /** Of the test, and of the JDK. */
    private static final List<String> NAMES = List.of(ClassPathTest.class.getName(), "org.junit.jupiter.api.Test",
            "java.sql.Driver");
    @TempDir
    private static Path directory;

    @BeforeAll
    static void makeJars() throws IOException {
        Path classes = Versions.compiled("probe", directory);
        Path jars = Files.createDirectory(directory.resolve("lib"));
        try (var jar = new JarOutputStream(Files.newOutputStream(jars.resolve("a.jar")))) {
            add(jar, "probe/Probe.class", Files.readAllBytes(classes.resolve("probe/Probe.class")));
            add(jar, "META-INF/services/java.lang.Runnable", MAIN.getBytes(StandardCharsets.UTF_8));
        }
        try (var jar = new JarOutputStream(Files.newOutputStream(jars.resolve("b.jar")))) {
            add(jar, "text.txt", "of another jar".getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void add(JarOutputStream jar, String name, byte[] content) throws IOException {
        jar.putNextEntry(new JarEntry(name));
        jar.write(content);
        jar.closeEntry();
    }

    @Test
    void programFindsWhatAJvmFinds() throws Exception {
        String[] names = NAMES.toArray(String[]::new);
        Path all = directory.resolve("lib/*");
        var simulated = new ArrayList<Exit>();
        RunResult run = Simulator.seed(1).result(sim -> {
            var node = sim.node("n").classPath(all).main(MAIN, names).start();
            Thread.sleep(100);
            simulated.add(node.exit().orElseThrow());
        });
        assertThat(run.failure()).isEmpty();
        assertThat(simulated.getFirst().lastWords().lines().toList()).containsExactlyElementsOf(onAJvm(all));
    }

    private static List<String> onAJvm(Path all) throws IOException, InterruptedException {
        return AnotherJvm.of(MAIN, NAMES).classPath(all.toString()).run().lines();
    }

    @Test
    void theSystemClassLoaderOfTheNodeHasItsClassPath() {
        Path all = directory.resolve("lib/*");
        Simulator.seed(1).run(sim -> {
            var node = sim.node("n").classPath(all).main(() -> Thread.sleep(60_000)).start();

            assertThat(node.call(() -> ClassLoader.getSystemClassLoader().loadClass(MAIN).getName())).isEqualTo(MAIN);
            assertThat(ClassLoader.getSystemResource("text.txt")).isNull();
        });
    }

    @Test
    void mistakesAreNamed() {
        Path lib = directory.resolve("lib/a.jar");
        assertThat(Simulator.seed(1).result(sim -> sim.node("n").classPath(Path.of("/no/such.jar"))).failure())
                .get().asString().contains("class path entry [/no/such.jar]: expected a jar or a directory");
        assertThat(Simulator.seed(1).result(sim -> {
            sim.node("n").classPath(lib).main("probe.Prob").start();
            Thread.sleep(100);
        }).failure()).get().asString().contains("main class [probe.Prob] of node [n] was not found on the class path ["
                + lib + "]");
    }
}
