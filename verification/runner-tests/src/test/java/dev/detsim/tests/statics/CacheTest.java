package dev.detsim.tests.statics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.statics.cases.Cases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Classes as the last JVM has rewritten them do what those do that are rewritten now. */
@Tag("slow")
class CacheTest {
    @TempDir
    private Path directory;

    private List<String> run() {
        return PlainJvm.lines(Cases.class, AnotherJvm.detsimAgent().split("=")[0] + "=cache=" + directory);
    }

    @Test
    void jvmThatRunsSeedsForAnotherKeepsItsOwn() throws IOException {
        assertThat(PlainJvm.lines(OtherJvm.class, AnotherJvm.detsimAgent().split("=")[0] + "=cache=" + directory))
                .containsExactly("Optional.empty");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.filter(f -> f.getFileName().toString().startsWith("statics-"))).hasSize(2);
        }
    }

    private Path file() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(f -> f.getFileName().toString().startsWith("statics-")).findFirst().orElseThrow();
        }
    }

    /** Runs in a JVM of its own, and prints the hash of a run that uses a library's jar. */
    static final class UsesAJar {
        private UsesAJar() {
        }

        public static void main(String[] args) {
            System.out.println(Simulator.seed(1).run(sim -> {
                var other = new Thread(() -> assertThat(List.of(1, 2)).contains(2));
                other.start();
                assertThat("text").startsWith("t");
                other.join();
            }).hash());
        }
    }

    @Test
    void aRunHasOneHashWithAnEmptyAFilledAndADamagedCacheOfJars() throws IOException {
        String agent = AnotherJvm.detsimAgent().split("=")[0] + "=cache=" + directory;
        List<String> cold = PlainJvm.lines(UsesAJar.class, agent);
        Files.delete(file()); // as in another working directory
        List<String> filled = PlainJvm.lines(UsesAJar.class, agent);
        try (Stream<Path> files = Files.list(directory)) {
            var ofJars = files.filter(f -> f.getFileName().toString().startsWith("jar-")).toList();
            assertThat(ofJars).isNotEmpty();
            for (Path each : ofJars) {
                byte[] bytes = Files.readAllBytes(each);
                bytes[bytes.length / 2] ^= 1;
                Files.write(each, bytes);
            }
        }

        assertThat(PlainJvm.lines(UsesAJar.class, agent)).hasSize(1).isEqualTo(cold).isEqualTo(filled);
    }

    @Test
    void coldWarmAndDamagedAreTheSame() throws IOException {
        List<String> plain = PlainJvm.lines(Cases.class);
        assertThat(run()).isEqualTo(plain);
        byte[] stored = Files.readAllBytes(file());
        assertThat(run()).isEqualTo(plain);
        assertThat(Files.readAllBytes(file())).as("nothing new").isEqualTo(stored);
        stored[stored.length / 2] ^= 1;
        Files.write(file(), stored);
        assertThat(run()).isEqualTo(plain);
    }
}
