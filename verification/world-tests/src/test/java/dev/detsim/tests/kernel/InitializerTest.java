package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import java.lang.foreign.Linker;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The JVM runs an initialiser once, in whatever world comes first: the next one must not see that. */
class InitializerTest {
    private static final Path FILE = Path.of("/tmp/made-in-a-world");

    private static final class Looking {
        static final boolean FOUND = Files.exists(FILE);
    }

    /** A look at what the world has changed takes time, which is drawn; the looks after it must take the same. */
    @Test
    void aLookAtADiskThereDrawsNothing() {
        RunResult first = run();
        assertThat(run().nanos()).isEqualTo(first.nanos());
    }

    /** It takes locks of the JDK, where others of the world would have a turn. */
    @Test
    void aNativeLibraryOfTheJdkIsLoadedInOneStep() {
        RunResult first = runWithLibrary();
        assertThat(runWithLibrary().hash()).isEqualTo(first.hash());
    }

    private static RunResult runWithLibrary() {
        return Runs.passing(1, sim -> {
            Thread other = Thread.startVirtualThread(() -> {
            });
            Linker.nativeLinker().defaultLookup();
            other.join();
        });
    }

    private static RunResult run() {
        return Runs.passing(1, sim -> {
            Files.createFile(FILE);
            assertThat(Looking.FOUND).isTrue();
            assertThat(Files.exists(FILE)).isTrue();
        });
    }
}
