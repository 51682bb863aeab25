package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformLoggingMXBean;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.ThreadFactory;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

/** Settings that a real JVM has once, and that each process of a world has for itself. */
class JdkSettingsTest {
    @Test
    void aHostsFileComesBeforeTheNamesOfNodes() {
        Simulator.seed(0).run(sim -> {
            var node = sim.node("server");
            System.setProperty("jdk.net.hosts.file",
                    Files.writeString(Path.of("/hosts"), "# none\n10.9.8.7\tbilling.test billing # old\n").toString());

            assertThat(InetAddress.getAllByName("Billing")).containsExactly(InetAddress.ofLiteral("10.9.8.7"));
            assertThat(InetAddress.ofLiteral("10.9.8.7").getHostName()).isEqualTo("billing.test");
            assertThat(InetAddress.getAllByName("server")).containsExactly(node.address());
        });
    }

    @Test
    void aMissingKeyStoreFailsAsOnARealJvmAndOnlyInItsProcess() {
        Simulator.seed(0).run(sim -> {
            var other = sim.node("other").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
            System.setProperty("javax.net.ssl.keyStore", "/no/such/store.p12");

            assertThatThrownBy(SSLContext::getDefault).isInstanceOf(NoSuchAlgorithmException.class);
            assertThat(SSLSocketFactory.getDefault().getClass().getSimpleName()).isEqualTo("DefaultSSLSocketFactory");
            assertThat(other.call(() -> SSLContext.getDefault().getProtocol())).isEqualTo("Default");
        });
    }

    @Test
    void theLoggingBeanListsTheLoggersOfItsProcess() {
        Simulator.seed(0).run(sim -> {
            var other = sim.node("other").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
            String name = Logger.getLogger("shop.orders").getName();

            assertThat(loggers()).contains(name);
            assertThat(other.call(JdkSettingsTest::loggers)).doesNotContain(name);
        });
    }

    @Test
    void theThreadFactoryOfAsynchronousChannelsBelongsToItsProcess() {
        Simulator.seed(0).run(sim -> {
            String property = "java.nio.channels.DefaultThreadPool.threadFactory";
            var broken = sim.node("broken").property(property, "NoSuchFactory");
            var named = sim.node("named").property(property, NamedThreads.class.getName());
            var other = sim.node("other");
            List.of(broken, named, other).forEach(node -> node.main(() -> Thread.sleep(Long.MAX_VALUE)).start());

            assertThatThrownBy(() -> broken.call(JdkSettingsTest::writingThread))
                    .hasStackTraceContaining("NoSuchFactory");
            assertThat(named.call(JdkSettingsTest::writingThread)).isEqualTo("writer");
            assertThat(other.call(JdkSettingsTest::writingThread)).isNotEqualTo("writer");
        });
    }

    /** The JDK creates this factory by its name. */
    public static final class NamedThreads implements ThreadFactory {
        @Override
        public Thread newThread(Runnable task) {
            return Thread.ofPlatform().daemon().name("writer").unstarted(task);
        }
    }

    @Test
    void theCommonPoolUsesTheThreadFactoryOfItsProcess() {
        Simulator.seed(0).run(sim -> {
            var named = sim.node("named")
                    .property("java.util.concurrent.ForkJoinPool.common.threadFactory", NamedWorkers.class.getName())
                    .main(() -> Thread.sleep(Long.MAX_VALUE)).start();

            assertThat(named.call(JdkSettingsTest::workingThread)).isEqualTo("worker");
            assertThat(workingThread()).startsWith("ForkJoinPool.commonPool");
        });
    }

    /** The JDK creates this factory by its name. */
    public static final class NamedWorkers implements ForkJoinPool.ForkJoinWorkerThreadFactory {
        @Override
        public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
            var thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
            thread.setName("worker");
            return thread;
        }
    }

    private static String workingThread() throws InterruptedException {
        var names = new ArrayBlockingQueue<String>(1);
        ForkJoinPool.commonPool().execute(() -> names.add(Thread.currentThread().getName()));
        return names.take();
    }

    private static String writingThread() throws Exception {
        var name = new CompletableFuture<String>();
        try (var file = AsynchronousFileChannel.open(Path.of("/data"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(1), 0, name, new CompletionHandler<>() {
                @Override
                public void completed(Integer bytes, CompletableFuture<String> result) {
                    result.complete(Thread.currentThread().getName());
                }

                @Override
                public void failed(Throwable failure, CompletableFuture<String> result) {
                    result.completeExceptionally(failure);
                }
            });
            return name.get();
        }
    }

    private static List<String> loggers() {
        return ManagementFactory.getPlatformMXBean(PlatformLoggingMXBean.class).getLoggerNames();
    }
}
