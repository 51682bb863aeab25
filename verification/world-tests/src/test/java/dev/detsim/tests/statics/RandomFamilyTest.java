package dev.detsim.tests.statics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Classes as nobody thought of them are initialised in each process as a plain JVM does it. */
class RandomFamilyTest {
    private static final int FAMILIES = 100;
    private static final String DIRECTORY = "families";
    @TempDir
    private Path directory;

    /** Prints what each family has seen. */
    public static void main(String[] args) throws Exception {
        try (URLClassLoader loader = loader(Path.of(System.getProperty(DIRECTORY)))) {
            run(loader).forEach(System.out::println);
        }
    }

    private static URLClassLoader loader(Path classes) throws IOException {
        return new URLClassLoader(new URL[] {classes.toUri().toURL()});
    }

    private static List<String> run(ClassLoader loader) throws ReflectiveOperationException {
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < FAMILIES; i++) {
            seen.add("F" + i + " " + loader.loadClass("F" + i).getMethod("run").invoke(null));
        }
        return seen;
    }

    private void compile() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-nowarn", "-proc:none", "-d", directory.toString()));
        for (int i : IntStream.range(0, FAMILIES).toArray()) {
            arguments.add(Files.writeString(directory.resolve("F" + i + ".java"), RandomFamily.source("F" + i, i))
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    @Tag("slow")
    @Test
    void eachProcessSeesWhatAPlainJvmSees() throws IOException {
        compile();
        List<String> plain = PlainJvm.lines(RandomFamilyTest.class, "-D" + DIRECTORY + "=" + directory);
        try (URLClassLoader loader = loader(directory)) {
            Worlds.run(RunOptions.of(1), sim -> {
                for (Node node : sim.nodes("n", 2)) {
                    node.main(() -> Thread.sleep(1000)).start();
                    assertThat(node.call(() -> run(loader))).isEqualTo(plain).hasSize(FAMILIES);
                }
            }).failure().ifPresent(e -> {
                throw new AssertionError(e);
            });
        }
    }
}
