package dev.detsim.tests.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.twin.TwinTest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Temporary files are where the process's {@code java.io.tmpdir} says. */
class TemporaryFilesTest {
    private static void createIn(Path expected) throws IOException {
        for (Path path : List.of(Files.createTempFile("a", null), Files.createTempDirectory("b"),
                File.createTempFile("ccc", null).toPath())) {
            Files.delete(path);
            assertThat(path.getParent()).isEqualTo(expected);
        }
    }

    @TwinTest(seeds = 1)
    void theyAreInTheDirectoryThatThePropertyHadAtTheStart() throws IOException {
        String directory = System.getProperty("java.io.tmpdir");
        System.setProperty("java.io.tmpdir", "/elsewhere");
        try {
            createIn(Path.of(directory));
        } finally {
            System.setProperty("java.io.tmpdir", directory);
        }
    }

    @Test
    void aNodeCanHaveItsOwn() {
        Simulator.seed(1).run(sim -> {
            sim.node("a").property("java.io.tmpdir", "/tmp/own")
                    .main(() -> createIn(Files.createDirectories(Path.of("/tmp/own")))).start()
                    .awaitExit(Duration.ofMinutes(1));
            createIn(Path.of("/tmp"));
        });
    }

    /** Other programs change the machine's directory at any time. */
    @ParameterizedTest
    @ValueSource(strings = {"/tmp", "/var/tmp"})
    void aListingHasOnlyTheFilesThatTheNodeHasUsed(String directory) throws IOException {
        Path real = Files.writeString(Files.createTempFile(Path.of(directory), "detsim", null), "input");
        String name = real.getFileName().toString();
        try {
            Simulator.seed(1).run(_ -> {
                Files.createFile(Path.of(directory, "own"));
                assertThat(new File(directory).list()).contains("own").doesNotContain(name);
                assertThat(real).hasContent("input");
                assertThat(new File(directory).list()).contains("own", name);
            });
        } finally {
            Files.delete(real);
        }
    }

    @Test
    @Tag("slow")
    void theSettingOfTheJvmChangesNoRun(@TempDir Path other) throws Exception {
        assertThat(AnotherJvm.of(Program.class).withAgent().options("-Djava.io.tmpdir=" + other).run().succeeded())
                .contains(Program.hash());
    }

    static final class Program {
        static String hash() {
            return "hash " + Simulator.seed(1).run(_ -> createIn(Path.of(System.getProperty("java.io.tmpdir")))).hash();
        }

        public static void main(String[] arguments) {
            System.out.println(hash());
        }
    }
}
