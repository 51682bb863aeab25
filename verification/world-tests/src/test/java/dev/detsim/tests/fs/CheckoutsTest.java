package dev.detsim.tests.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that uses files by relative names is the same run in each directory, and one that looks at their whole names is not. */
class CheckoutsTest {
    @TempDir
    private Path directory;

    /** The program; with an argument, it also prints where it is into a file. */
    static final class Main {
        public static void main(String[] args) {
            RunResult run = Worlds.run(RunOptions.of(1), _ -> {
                Files.createDirectories(Path.of("data/old"));
                Files.writeString(Path.of("data/new"),
                        args.length == 0 ? "text" : Path.of("data").toAbsolutePath() + "");
                Files.move(Path.of("data/new"), Path.of("data/old/file"));
                assertThat(new File("data/old").renameTo(new File("moved"))).isTrue();
            });
            assertThat(run.failure()).isEmpty();
            System.out.println(Long.toHexString(run.hash()));
            System.exit(0);
        }
    }

    private List<String> hash(String checkout, String... args) throws IOException, InterruptedException {
        Path there = Files.createDirectories(directory.resolve(checkout));
        List<String> options = Stream.concat(AnotherJvm.agent(), Stream.of("-Duser.dir=" + there)).toList();
        return AnotherJvm.run(options, Main.class, List.of(args)).succeeded();
    }

    @Tag("slow")
    @Test
    void relativeNamesAreTheSameInEach() throws Exception {
        assertThat(hash("mine")).hasSize(1).isEqualTo(hash("workspace/orders@2"));
    }

    @Tag("slow")
    @Test
    void wholeNamesAreNot() throws Exception {
        assertThat(hash("mine", "whole")).hasSize(1).isNotEqualTo(hash("workspace/orders@2", "whole"));
    }
}
