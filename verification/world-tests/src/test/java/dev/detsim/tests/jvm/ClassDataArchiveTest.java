package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM with a class data archive of the user's own has the runs of a JVM without one. */
@Tag("slow")
class ClassDataArchiveTest {
    private static final long TIMEOUT_SECONDS = 300;

    @TempDir
    static Path directory;

    private static String classPath = "";
    private static List<String> expected = List.of();

    /** Only classes from jars can be archived. */
    @BeforeAll
    static void train() throws Exception {
        Path jar = directory.resolve("classes.jar");
        List<Path> entries =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)).map(Path::of).toList();
        pack(entries.stream().filter(Files::isDirectory).toList(), jar);
        classPath = String.join(File.pathSeparator,
                Stream.concat(Stream.of(jar), entries.stream().filter(Files::isRegularFile)).map(Path::toString)
                        .toList());
        expected = simulate("-XX:DumpLoadedClassList=" + directory.resolve("classes.txt"));
        assertThat(expected).hasSize(2);
    }

    @Test
    void aStaticArchiveChangesNoRun() throws Exception {
        String archive = "-XX:SharedArchiveFile=" + directory.resolve("static.jsa");
        run(Stream.of("-Xshare:dump", "-XX:SharedClassListFile=" + directory.resolve("classes.txt"), archive,
                "--add-modules=java.instrument"), List.of());
        assertThat(simulate("-Xshare:on", archive)).isEqualTo(expected);
    }

    @Test
    void aDynamicArchiveChangesNoRun() throws Exception {
        Path archive = directory.resolve("dynamic.jsa");
        run(Stream.of("-XX:ArchiveClassesAtExit=" + archive), List.of(ArchivedProgram.WITHOUT_SIMULATION));
        assertThat(simulate("-Xshare:on", "-XX:SharedArchiveFile=" + archive)).isEqualTo(expected);
    }

    @Test
    void aJvmThatWritesADynamicArchiveCanSimulate() throws Exception {
        assertThat(simulate("-XX:+UnlockDiagnosticVMOptions", "-XX:+AllowArchivingWithJavaAgent",
                "-XX:ArchiveClassesAtExit=" + directory.resolve("simulated.jsa"))).isEqualTo(expected);
    }

    private static List<String> simulate(String... options) throws Exception {
        return run(Stream.concat(AnotherJvm.agent(), Stream.of(options)), List.of());
    }

    private static List<String> run(Stream<String> options, List<String> arguments) throws Exception {
        List<String> all = Stream.concat(Stream.of("-Xlog:disable", "-cp", classPath), options).toList();
        return AnotherJvm.of(ArchivedProgram.class, arguments).options(all).limit(Duration.ofSeconds(TIMEOUT_SECONDS))
                .run().succeeded();
    }

    private static void pack(List<Path> roots, Path jar) throws IOException {
        Set<String> packed = new HashSet<>();
        try (var out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (Path root : roots) {
                try (Stream<Path> files = Files.walk(root)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        String name = root.relativize(file).toString().replace(File.separatorChar, '/');
                        if (packed.add(name)) {
                            out.putNextEntry(new ZipEntry(name));
                            Files.copy(file, out);
                        }
                    }
                }
            }
        }
    }
}
