package dev.detsim.tests.environment;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.lang.management.ManagementFactory;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Executors;
import java.util.function.IntSupplier;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A process that has ended frees its memory while its world goes on. */
class DeadProcessesTest {
    private static final int RESTARTS = 30;
    private static final int BYTES = 16 << 20;
    private static final List<String> FLAGS = List.of("-Xms160m", "-Xmx160m", "-XX:+AlwaysPreTouch");

    /** Ways to use {@link #BYTES} of memory. */
    enum Use {
        WEAKLY_REFERENCED_HEAP, THREAD_LOCAL_IN_A_POOL, MANAGEMENT_BEAN, LARGE_BLOCK, SMALL_BLOCKS, MAPPING,
        PRIVATE_MAPPING, UNMAPPED, SELECTORS;

        @SuppressWarnings("MustBeClosedChecker") // The process ends with its arenas open.
        void take() throws Exception {
            switch (this) {
                case WEAKLY_REFERENCED_HEAP -> new WeakHashMap<>().put(new byte[BYTES], "value");
                case THREAD_LOCAL_IN_A_POOL -> Executors.newFixedThreadPool(1)
                        .submit(() -> new ThreadLocal<>().set(new byte[BYTES])).get();
                case MANAGEMENT_BEAN -> ManagementFactory.getPlatformMBeanServer().registerMBean(
                        new StandardMBean(ByteBuffer.allocate(BYTES)::capacity, IntSupplier.class, true),
                        new ObjectName("shop:type=Cache"));
                case LARGE_BLOCK -> Arena.ofShared().allocate(BYTES).fill((byte) 1);
                case SMALL_BLOCKS -> {
                    for (int i = 0; i < BYTES / 4096; i++) {
                        Arena.global().allocate(4096).fill((byte) 1);
                    }
                }
                case SELECTORS -> {
                    for (int i = 0; i < 2000; i++) {
                        Selector.open();
                    }
                }
                case MAPPING -> fill(MapMode.READ_WRITE, Arena.ofShared());
                case PRIVATE_MAPPING -> fill(MapMode.PRIVATE, Arena.ofShared());
                case UNMAPPED -> {
                    try (Arena arena = Arena.ofConfined()) {
                        fill(MapMode.READ_WRITE, arena);
                    }
                }
            }
        }

        private static void fill(MapMode mode, Arena arena) throws IOException {
            try (var file = FileChannel.open(Path.of("/segment"), CREATE, READ, WRITE)) {
                file.map(mode, 0, BYTES, arena).fill((byte) 1);
            }
        }
    }

    @Tag("slow")
    @Test
    void restartsNeedNoMoreMemory() throws Exception {
        assertThat(Child.run(FLAGS, Restarts.class)).filteredOn(line -> line.startsWith("kept "))
                .hasSize(Use.values().length).allMatch(line -> line.startsWith("kept little"));
    }

    /** Prints how much resident memory the restarts have added. Without freeing, it would be 480 MB. */
    static final class Restarts {
        private Restarts() {
        }

        public static void main(String[] args) {
            for (Use use : Use.values()) {
                World.run(0, sim -> {
                    long before = megabytes();
                    Node node = World.started(sim, "server");
                    for (int i = 0; i < RESTARTS; i++) {
                        node.call(() -> {
                            use.take();
                            return null;
                        });
                        node.restart();
                    }
                    long grown = megabytes() - before;
                    Detsim.escape("print", () -> System.out.printf("kept %s: %s, %d MB%n",
                            grown < 100 ? "little" : "much", use, grown));
                });
            }
        }

        private static long megabytes() throws Exception {
            return Detsim.escape("measure",
                    () -> Long.parseLong(Files.readString(Path.of("/proc/self/statm")).split(" ", -1)[1]) / 256);
        }
    }

    /** Otherwise the garbage collector would decide what the test sees. */
    @Simulation(seeds = 1)
    void aReferenceOfADeadProcessIsNotCleared(Sim sim) throws Exception {
        Node node = World.started(sim, "server");
        var queue = new ReferenceQueue<>();
        List<Reference<Object>> references = node.call(() -> List.of(new WeakReference<>(new Object()),
                new WeakReference<>(new Object(), queue), new SoftReference<>(new Object()),
                new SoftReference<>(new Object(), queue), new PhantomReference<>(new Object(), queue)));
        Map<Object, String> cache = node.call(() -> new WeakHashMap<>(Map.of(new Object(), "value")));
        node.kill();
        Detsim.escape("collect", () -> {
            System.gc();
            return true;
        });
        assertThat(references).noneMatch(reference -> reference.refersTo(null));
        assertThat(cache.keySet().iterator().hasNext()).isTrue();
        assertThat(references.getLast().enqueue()).isTrue();
        assertThat(queue.poll()).isSameAs(references.getLast());
    }

    @TwinTest(seeds = 1)
    void anUnmappedFileKeepsItsContentAndCanBeMappedLarger(Seen seen) throws Exception {
        Path path = Files.createTempFile("log", "");
        try (var file = FileChannel.open(path, READ, WRITE); Arena longer = Arena.ofConfined()) {
            for (long size : new long[] {4096, 8192, 128 << 20}) {
                try (Arena arena = Arena.ofConfined()) {
                    var memory = file.map(MapMode.READ_WRITE, 0, size, arena);
                    seen.answer(
                            memory.get(ValueLayout.JAVA_LONG, 0) + " " + memory.get(ValueLayout.JAVA_LONG, size - 8));
                    memory.set(ValueLayout.JAVA_LONG, 0, size);
                }
            }
            var stays = file.map(MapMode.READ_WRITE, 0, 4096, longer);
            try (Arena arena = Arena.ofConfined()) {
                file.map(MapMode.READ_WRITE, 0, 4096, arena).set(ValueLayout.JAVA_LONG, 8, 5);
            }
            seen.answer(stays.get(ValueLayout.JAVA_LONG, 0) + " " + stays.get(ValueLayout.JAVA_LONG, 8));
        }
        Files.delete(path);
    }

    @Tag("slow")
    @Test
    void aFullHeapIsReportedWithARemedyThatWorks() throws Exception {
        assertThat(Child.run(List.of("-Xmx128m"), Leak.class)).contains("passed: false")
                .anyMatch(line -> line.startsWith("detsim: seed 0: the JVM's heap of about 128 MB is full")
                        && line.contains("-Xmx512m"));
        assertThat(Child.run(List.of("-Xmx512m"), Leak.class)).containsExactly("passed: true");
    }

    /** Keeps 200 MB. */
    static final class Leak {
        private Leak() {
        }

        public static void main(String[] args) {
            System.out.println("passed: " + Simulator.seed(0).result(_ -> {
                var kept = new ArrayList<byte[]>();
                for (int i = 0; i < 200; i++) {
                    kept.add(new byte[1 << 20]);
                    Thread.sleep(1);
                }
                assertThat(kept).hasSize(200);
            }).passed());
        }
    }
}
