package dev.detsim.tests.fs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.detsim.DiskSpeed;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Several threads use classes that exist only on a simulated disk. The plugin's classes are renamed copies of those below. */
class PluginThreadsTest {
    private static final List<Class<?>> CLASSES = List.of(HostCounter.class, HostSlow.class, HostUser.class);
    /** All processes would share the static fields of a class whose name is that of a nested class of the test. */
    private static final String PLUGIN = PluginThreadsTest.class.getPackageName() + ".PluginThreadsCopy$Disk";

    /** Loses updates. */
    public static final class HostCounter implements Callable<Integer>, Iterator<Integer> {
        private static volatile int count;

        @Override
        public Integer call() {
            int next = count + 1;
            count = next;
            return next;
        }

        @Override
        public boolean hasNext() {
            return true;
        }

        @Override
        public Integer next() {
            // The agent has tables for the classes of objects that are hashed, or called through a JDK interface.
            return new HashSet<Iterator<?>>(List.of(this)).iterator().next().hasNext() ? call() : 0;
        }
    }

    /** Has an initializer that waits. */
    public static final class HostSlow {
        static int value = 1;

        static {
            LockSupport.parkNanos(500_000_000);
            value++;
        }
    }

    /** Needs that class. */
    public static final class HostUser implements Callable<Integer> {
        @Override
        public Integer call() {
            return HostSlow.value;
        }
    }

    /** The monitor that a loader holds while it loads a class. */
    enum Locking {
        CLASS_NAME, LOADER, CLASS_NAME_WHILE_WAITING
    }

    private static URL[] install() throws IOException {
        Path jar = Files.createTempFile("plugin", ".jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : CLASSES) {
                String entry = type.getName().replace('.', '/') + ".class";
                try (InputStream in = requireNonNull(type.getResourceAsStream("/" + entry))) {
                    out.putNextEntry(new ZipEntry(entry.replace("Test$Host", "Copy$Disk")));
                    out.write(new String(in.readAllBytes(), ISO_8859_1).replace("Test$Host", "Copy$Disk")
                            .getBytes(ISO_8859_1));
                }
            }
        }
        return new URL[] {jar.toUri().toURL()};
    }

    private static Callable<?> create(ClassLoader loader, String name) throws ReflectiveOperationException {
        return Class.forName(PLUGIN + name, false, loader).asSubclass(Callable.class).getConstructor().newInstance();
    }

    private static List<Object> together(Callable<?> first, Callable<?> second) throws Exception {
        var other = new FutureTask<>(first);
        Thread.ofPlatform().start(other);
        return List.of(second.call(), other.get());
    }

    private static List<RunResult> sweep(int seeds, SimBody body) {
        return LongStream.range(0, seeds)
                .mapToObj(seed -> Simulator.seed(seed).watchdog(Duration.ofSeconds(3)).result(body)).toList();
    }

    @Tag("slow")
    @Test
    void aRaceConditionInAPluginIsFound() {
        assertThat(sweep(60, _ -> {
            Callable<?> counter = create(new URLClassLoader(install()), "Counter");
            assertThat(together(() -> count(counter), () -> count(counter))).contains(40);
        })).anyMatch(RunResult::passed).anyMatch(run -> run.failure().orElse(null) instanceof AssertionError lost
                && String.valueOf(lost.getMessage()).contains("[40]"));
    }

    /** The JVM hides a class from an agent whose transformer is running, and keeps that fact with the thread that it takes for mounted. */
    @Test
    void aLoaderThatWaitsWhileTheAgentCallsItHidesNoClassFromTheAgent() {
        Simulator.seed(0).run(_ -> {
            Object monitor = new Object();
            for (int i = 0; i < 4; i++) {
                synchronized (monitor) {
                    monitor.wait(1); // The JVM takes this thread for mounted again.
                }
                assertIsRewritten(create(waitingLoader(), "Counter").getClass());
            }
        });
    }

    @Tag("slow")
    @Test
    void aLoaderThatWaitsDuringARetransformationHidesNoClassFromTheAgent() {
        var instrumentation = ByteBuddyAgent.install();
        Simulator.seed(0).run(_ -> {
            Object monitor = new Object();
            for (int i = 0; i < 4; i++) {
                Class<?> type = create(waitingLoader(), "Counter").getClass();
                assertIsRewritten(type);
                synchronized (monitor) {
                    monitor.wait(1);
                }
                instrumentation.retransformClasses(type);
            }
        });
    }

    private static URLClassLoader waitingLoader() throws Exception {
        return new URLClassLoader(install()) {
            @Override
            public URL findResource(String name) {
                LockSupport.parkNanos(1_000_000);
                return super.findResource(name);
            }
        };
    }

    @Test
    void aClassThatALoaderNeedsWhileTheAgentCallsItIsRewritten() {
        Simulator.seed(0).run(_ -> create(new URLClassLoader(install()) {
            @Override
            public URL findResource(String name) {
                Lookups.count++;
                return super.findResource(name);
            }
        }, "Counter"));
        assertThat(Lookups.count).as("the value outside the simulation").isZero();
    }

    private static void assertIsRewritten(Class<?> type) {
        assertThatCode(() -> Class.forName(type.getName() + "$$Statics", false, type.getClassLoader()))
                .doesNotThrowAnyException();
    }

    private static Object count(Callable<?> counter) throws Exception {
        for (int i = 1; i < 20; i++) {
            counter.call();
        }
        return counter.call();
    }

    @Test
    void eachProcessHasItsOwnStaticFields() {
        assertThat(sweep(1, sim -> {
            Callable<?> counter = create(new URLClassLoader(install()), "Counter");
            assertThat(counter.call()).isEqualTo(1);
            assertThat(sim.node("a").main(() -> Thread.sleep(60_000)).start().call(counter)).isEqualTo(1);
        })).allMatch(RunResult::passed);
    }

    @Test
    void aThreadWaitsForTheInitializerOfAnother() {
        SimBody body = _ -> {
            Callable<?> user = create(new URLClassLoader(install()), "User");
            assertThat(together(user, user)).containsOnly(2);
        };
        List<RunResult> first = sweep(3, body);
        assertThat(first).allMatch(RunResult::passed);
        assertThat(sweep(3, body)).extracting(RunResult::hash)
                .containsExactlyElementsOf(first.stream().map(RunResult::hash).toList());
    }

    @Test
    void theJvmLoadsAClassWhileAnotherThreadReadsTheJar() {
        assertThat(sweep(20,
                sim -> sim.node("a").disk(DiskSpeed.SPINNING).main(() -> Thread.sleep(60_000)).start().call(() -> {
                    var loader = new URLClassLoader(install(), null);
                    String resource = PLUGIN.replace('.', '/') + "Slow.class";
                    return together(() -> {
                        for (int i = 0; i < 50; i++) {
                            try (InputStream in = requireNonNull(loader.getResourceAsStream(resource))) {
                                assertThat(in.read()).isEqualTo(0xca);
                            }
                        }
                        return "read";
                    }, () -> {
                        LockSupport.parkNanos(50_000);
                        return Class.forName(PLUGIN + "Counter", false, loader);
                    });
                }))).allMatch(RunResult::passed);
    }

    /** These calls hold the monitor of the jar, so each is one step. */
    @TwinTest(seeds = 1)
    void aJarIsReadThroughItsUrl(Seen seen) throws IOException {
        Path jar = Files.createTempFile("plugin", ".jar");
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            byte[] content = {1, 2, 3};
            var checksum = new CRC32();
            checksum.update(content);
            var entry = new ZipEntry("data");
            entry.setMethod(ZipEntry.STORED);
            entry.setSize(content.length);
            entry.setCrc(checksum.getValue());
            out.putNextEntry(entry);
            out.write(content);
        }
        var connection = (JarURLConnection) URI.create("jar:" + jar.toUri() + "!/data").toURL().openConnection();
        connection.setUseCaches(false);
        try (InputStream in = connection.getInputStream()) {
            seen.answer(connection.getManifest().equals(manifest) + " " + in.skip(2) + " " + in.read());
        }
        Files.delete(jar);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void theJvmLoadsAClassWhileAnotherThreadIsInTheLoader(Locking locking) {
        assertThat(sweep(20, _ -> {
            ClassLoader loader = locking == Locking.LOADER ? new SerialLoader(install())
                    : new ParallelLoader(install(), locking == Locking.CLASS_NAME ? 0 : 100_000_000);
            assertThat(together(() -> loader.loadClass(PLUGIN + "Counter"), () -> {
                LockSupport.parkNanos(20_000);
                return Class.forName(PLUGIN + "Counter", false, loader);
            }).stream().distinct()).hasSize(1);
        })).allMatch(RunResult::passed);
    }

    private static final class SerialLoader extends URLClassLoader {
        SerialLoader(URL[] urls) {
            super(urls, null);
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return super.loadClass(name, resolve);
        }
    }

    private static final class ParallelLoader extends URLClassLoader {
        static {
            registerAsParallelCapable();
        }

        private final long downloadNanos;

        ParallelLoader(URL[] urls, long downloadNanos) {
            super(urls, null);
            this.downloadNanos = downloadNanos;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            LockSupport.parkNanos(downloadNanos);
            return super.findClass(name);
        }
    }

    @Test
    void aLoaderIsCollectedAfterItsWorld() {
        var loader = new AtomicReference<ClassLoader>();
        Simulator.seed(0).run(_ -> {
            loader.set(new URLClassLoader(install()));
            Callable<?> counter = create(requireNonNull(loader.get()), "Counter");
            assertThat(((Iterator<?>) counter).next()).isEqualTo(1);
        });
        var weak = new WeakReference<>(loader.getAndSet(getClass().getClassLoader()));
        // The carrier of the world knows it until it has another one, which may not be the next.
        for (int next = 0; next < 20 && !weak.refersTo(null); next++) {
            Simulator.seed(next).run(_ -> {});
            System.gc();
        }
        assertThat(weak.get()).isNull();
    }
}
