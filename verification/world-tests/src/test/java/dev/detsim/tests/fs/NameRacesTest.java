package dev.detsim.tests.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Between a look at a name and what relies on it, another thread may change what was seen. */
class NameRacesTest {
    private static final int SEEDS = 200;

    private static void isFound(SimBody race) {
        assertThat(LongStream.range(0, SEEDS).filter(s -> Simulator.seed(s).result(race).failure().isPresent())
                .findFirst()).as("a seed under which the race shows").isPresent();
    }

    private static void together(SimBody one, SimBody other) throws Exception {
        Thread thread = Thread.ofPlatform().start(() -> run(other));
        run(one);
        thread.join();
    }

    private static void run(SimBody part) {
        try {
            part.run(null);
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void whatWasJustMadeMayBeGone() {
        isFound(_ -> {
            Path made = Path.of("made");
            together(_ -> assertThat(Files.exists(Files.createDirectory(made))).isTrue(),
                    _ -> Files.deleteIfExists(made));
        });
    }

    @Test
    void aNameMayBeTakenAfterItWasFree() {
        isFound(_ -> {
            AtomicInteger owners = new AtomicInteger();
            SimBody takeLock = _ -> {
                File lock = new File("lock");
                if (!lock.exists()) {
                    Files.writeString(lock.toPath(), "mine");
                    owners.incrementAndGet();
                }
            };
            together(takeLock, takeLock);
            assertThat(owners).hasValue(1);
        });
    }

    @Test
    void namesAreTakenByOneThreadOnlyIfThatIsOneCall() throws IOException {
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).run(_ -> {
                AtomicInteger owners = new AtomicInteger();
                SimBody takeLock = _ -> owners.addAndGet(new File("lock").createNewFile() ? 1 : 0);
                together(takeLock, takeLock);
                assertThat(owners).hasValue(1);
            });
        }
    }
}
