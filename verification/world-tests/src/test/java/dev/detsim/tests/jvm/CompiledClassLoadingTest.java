package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run that calls its own class loader must not depend on which frames of the calling thread are compiled. */
@Tag("slow")
class CompiledClassLoadingTest {
    private static final String NAME = "java.util.BitSet";

    @Test
    void interpretedAndCompiledRunsHaveTheSameHash() throws Exception {
        assertThat(hashes("-Xcomp", "-XX:TieredStopAtLevel=1")).hasSize(4).isEqualTo(hashes("-Xint"));
    }

    private static List<String> hashes(String... mode) throws Exception {
        var options = Stream.concat(AnotherJvm.agent(), Stream.of(mode)).toList();
        return AnotherJvm.of(CompiledClassLoadingTest.class).options(options).limit(Duration.ofMinutes(10)).run()
                .succeeded().stream()
                .filter(line -> line.startsWith("hash of ")).toList();
    }

    public static void main(String[] args) {
        printHash("a call", _ -> new SlowLoader().loadClass(NAME));
        printHash("a call by the JVM", _ -> Class.forName(NAME, false, new SlowLoader()));
        printHash("a call by a child loader", _ -> new SlowLoader().loadClass(NAME, false));
        printHash("a contended lock", _ -> {
            var loader = new SlowLoader();
            var other = new FutureTask<>(() -> loader.loadClass(NAME, false));
            Thread.ofPlatform().start(other);
            loader.loadClass(NAME, false);
            other.get();
        });
    }

    private static void printHash(String label, SimBody body) {
        System.out.println("hash of " + label + ": " + Simulator.seed(0).run(body).hash());
    }

    /** Reads the clock and waits under its lock, as a download would. */
    private static final class SlowLoader extends ClassLoader {
        static {
            registerAsParallelCapable();
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                LockSupport.parkNanos(5_000_000 + System.nanoTime() % 1_000);
                return super.loadClass(name, resolve);
            }
        }
    }
}
