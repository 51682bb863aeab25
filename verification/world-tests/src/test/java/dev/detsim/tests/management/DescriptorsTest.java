package dev.detsim.tests.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.FileInputStream;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A program's own check for leaked descriptors sees what it would see on a real JVM. */
@EnabledOnOs(OS.LINUX)
class DescriptorsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private static long count() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    private static long[] counts() throws Exception {
        var attribute = (Long) ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName("java.lang:type=OperatingSystem"), "OpenFileDescriptorCount");
        try (var listed = Files.list(Path.of("/proc/" + ProcessHandle.current().pid() + "/fd"))) {
            return new long[] {count(), attribute, listed.count(),
                Objects.requireNonNull(new File("/proc/self/fd").list()).length,
                Objects.requireNonNull(new File("/dev/fd").list()).length};
        }
    }

    private static String growth(long[] before) throws Exception {
        long[] now = counts();
        var differences = new ArrayList<Long>();
        for (int i = 0; i < now.length; i++) {
            differences.add(now[i] - before[i]);
        }
        return differences.toString();
    }

    /** Returns the growth of all counts while each kind of resource is open, and after it is closed. */
    @SuppressWarnings("StreamResourceLeak") // The loop closes each kind.
    private static List<String> observe() throws Exception {
        Path file = Files.createTempFile("descriptors", null).toRealPath();
        var seen = new ArrayList<String>();
        try (var server = new ServerSocket(0, 50, LOOPBACK)) {
            List<Callable<AutoCloseable>> kinds = List.of(() -> new FileInputStream(file.toFile()),
                    () -> new RandomAccessFile(file.toFile(), "rw"), () -> FileChannel.open(file),
                    () -> AsynchronousFileChannel.open(file), () -> Files.newDirectoryStream(Path.of("/dev")),
                    () -> new ServerSocket(0, 1, LOOPBACK), Socket::new, () -> new DatagramSocket(0, LOOPBACK),
                    () -> both(new Socket(LOOPBACK, server.getLocalPort()), server.accept()),
                    () -> both(SocketChannel.open(server.getLocalSocketAddress()), server.accept()),
                    () -> ServerSocketChannel.open().bind(new InetSocketAddress(LOOPBACK, 0)), Selector::open,
                    DescriptorsTest::pipe);
            for (var kind : kinds) {
                long[] before = counts();
                AutoCloseable resource = kind.call();
                String open = growth(before);
                resource.close();
                resource.close();
                seen.add(kinds.indexOf(kind) + ": " + open + ", then " + growth(before));
            }
        }
        try (var _ = FileChannel.open(file)) {
            seen.add("links: " + linksTo(file.toString()));
            Files.delete(file);
            seen.add("links: " + linksTo(file + " (deleted)"));
        }
        seen.add("links: " + linksTo(file + " (deleted)"));
        return seen;
    }

    private static int linksTo(String target) throws Exception {
        int count = 0;
        try (var links = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path link : links) {
                count += Files.readSymbolicLink(link).toString().equals(target) ? 1 : 0;
            }
        }
        return count;
    }

    private static AutoCloseable pipe() throws Exception {
        Pipe pipe = Pipe.open();
        return both(pipe.source(), pipe.sink());
    }

    private static AutoCloseable both(AutoCloseable one, AutoCloseable other) {
        return () -> {
            one.close();
            other.close();
        };
    }

    /** The real counts need a JVM in which no other thread opens anything. */
    @Test
    @Tag("slow")
    void theCountsChangeAsOnARealJvm() throws Exception {
        var simulated = new ArrayList<String>();
        Simulator.seed(1).run(_ -> simulated.addAll(observe()));
        assertThat(simulated).isEqualTo(AnotherJvm.of(Real.class).run().succeeded())
                .contains("0: [1, 1, 1, 1, 1], then [0, 0, 0, 0, 0]", "links: 1", "links: 0");
    }

    @Test
    void aLeakShowsInItsOwnProcessOnly() {
        var counts = new ArrayList<Long>();
        Simulator.seed(1).run(sim -> {
            var node = sim.node("leaky").main(() -> {
                counts.add(count());
                var _ = FileSystems.getDefault().newWatchService();
                var _ = new ServerSocket(80);
                counts.add(count());
                Thread.sleep(Duration.ofHours(1));
            }).start().awaitPort(80, Duration.ofMinutes(1));
            var watcher = FileSystems.getDefault().newWatchService();
            watcher.close();
            Thread.sleep(1000);
            counts.add(count());
            node.restart();
            Thread.sleep(10_000);
        });
        assertThat(counts).containsExactly(3L, 7L, 3L, 3L, 7L);
    }

    static final class Real {
        public static void main(String[] arguments) throws Exception {
            // The JDK keeps a few descriptors from the first use of sockets on.
            observe();
            observe().forEach(System.out::println);
        }
    }
}
