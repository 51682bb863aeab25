package dev.detsim.tests.statics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.net.URLStreamHandler;
import java.net.spi.URLStreamHandlerProvider;
import java.nio.charset.Charset;
import java.nio.charset.spi.CharsetProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.GregorianCalendar;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM that creates the agent's cache does more work at its start. That work must load no class of the program. */
@Tag("slow")
class EmptyCacheTest {
    @TempDir
    private Path directory;

    /** Is registered for every service of the JDK, although it implements none. A lookup loads it before it finds that out. */
    public static final class Canary {
        private Canary() {
        }
    }

    /** Does nothing, so that only the agent's start runs. */
    static final class Idle {
        private Idle() {
        }

        public static void main(String[] args) {
            System.out.println("started");
        }
    }

    /** Has static state, which each seed must find fresh. */
    static final class Tickets {
        static final AtomicInteger LAST = new AtomicInteger();

        private Tickets() {
        }
    }

    /** A provider that loads {@link Tickets}. */
    public static final class Charsets extends CharsetProvider {
        private final Class<?> loaded = Tickets.class;

        @Override
        public Iterator<Charset> charsets() {
            return Collections.emptyIterator();
        }

        @Override
        public @Nullable Charset charsetForName(String name) {
            return name.equals(loaded.getSimpleName()) ? Charset.defaultCharset() : null;
        }
    }

    /** Another one, which the JDK asks about the URLs of jars. */
    public static final class Handlers extends URLStreamHandlerProvider {
        private final Class<?> loaded = Tickets.class;

        @Override
        public @Nullable URLStreamHandler createURLStreamHandler(String protocol) {
            assertThat(protocol).isNotEqualTo(loaded.getName());
            return null;
        }
    }

    /** Prints the result and the hash of two seeds, and of the first one again. Their threads are the first to use some JDK classes. */
    static final class TwoSeeds {
        private TwoSeeds() {
        }

        public static void main(String[] args) {
            for (int seed : new int[] {0, 1, 0}) {
                var run = Simulator.seed(seed).run(_ -> {
                    assertThat(Charset.isSupported("Tickets")).isTrue();
                    assertThat(Tickets.LAST.incrementAndGet()).isOne();
                    var queue = new PriorityBlockingQueue<Long>();
                    Runnable task =
                            () -> queue.add(new GregorianCalendar().getTimeInMillis() + new Object().hashCode());
                    Thread.ofVirtual().start(task);
                    new Thread(task).start();
                    Thread.sleep((queue.take() + queue.take()) % 1000);
                });
                System.out.println(run.failure() + " " + run.hash());
            }
        }
    }

    @Test
    void theAgentsStartLooksUpNoServiceOfTheClassPath() throws Exception {
        var services = ModuleLayer.boot().modules().stream().flatMap(module -> module.getDescriptor().uses().stream())
                .distinct().toList();
        assertThat(services).contains("java.nio.file.spi.FileSystemProvider", "java.lang.System$LoggerFinder");
        for (String service : services) {
            register(service, Canary.class);
        }

        for (String cache : List.of("empty", "filled")) {
            Path loaded = directory.resolve(cache + ".txt");
            assertThat(run(Idle.class, "-Xlog:class+load:file=" + loaded)).containsExactly("started");
            assertThat(Files.readString(loaded)).as(cache).contains(Idle.class.getName())
                    .doesNotContain(Canary.class.getName());
        }
    }

    @Test
    void seedsAreTheSameWithAnEmptyAFilledAndAPartlyFilledCache() throws Exception {
        for (var provider : Map.of(CharsetProvider.class, Charsets.class, URLStreamHandlerProvider.class,
                Handlers.class).entrySet()) {
            register(provider.getKey().getName(), provider.getValue());
        }

        var withEmptyCache = run(TwoSeeds.class);

        assertThat(withEmptyCache).hasSize(3).allMatch(line -> line.startsWith("Optional.empty"))
                .endsWith(withEmptyCache.getFirst());
        assertThat(run(TwoSeeds.class)).isEqualTo(withEmptyCache);
        cutOffTheLastTenthOfEachFile();
        assertThat(run(TwoSeeds.class)).isEqualTo(withEmptyCache);
    }

    private void cutOffTheLastTenthOfEachFile() throws IOException {
        try (var files = Files.list(directory.resolve("cache"))) {
            for (Path file : files.toList()) {
                byte[] bytes = Files.readAllBytes(file);
                Files.write(file, Arrays.copyOf(bytes, bytes.length - bytes.length / 10));
            }
        }
    }

    private void register(String service, Class<?> provider) throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("classes/META-INF/services")).resolve(service),
                provider.getName());
    }

    private List<String> run(Class<?> main, String... options) throws Exception {
        String agent = AnotherJvm.detsimAgent().replaceFirst("=.*", "") + "=cache=" + directory.resolve("cache");
        return AnotherJvm.of(main).options(agent).options(options)
                .classPath(directory.resolve("classes") + File.pathSeparator + System.getProperty("java.class.path"))
                .run().succeeded();
    }
}
