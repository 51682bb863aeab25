package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A class initializer that runs once per JVM leaves nothing in the process that triggers it, since only the first run would find it. */
@Tag("slow")
class InitializerEffectsTest {
    private static final String MARK = "seen ";

    @Test
    void firstRunFindsTheSameJdkStateAsTheSecond() throws Exception {
        var options = Stream.concat(AnotherJvm.agent(), Stream.of("-Ddetsim.share=" + Shared.class.getName())).toList();
        assertThat(AnotherJvm.run(options, TwoRuns.class, List.of()).succeeded())
                .filteredOn(line -> line.startsWith(MARK))
                .hasSize(2)
                .containsOnly(MARK + "[asked for http, asked for ftp, Asia/Tokyo, null, null, null, set by the body]");
    }

    @Test
    void aWakeupInAnInitializerDoesNotMoveLaterSchedulingPoints() throws Exception {
        var options = Stream.concat(AnotherJvm.agent(), Stream.of("-Ddetsim.share=" + Wakes.class.getName())).toList();
        List<String> hashes = AnotherJvm.run(options, BusyNodes.class, List.of()).succeeded().stream()
                .filter(line -> line.startsWith(MARK)).toList();

        assertThat(hashes).hasSize(2).containsOnly(hashes.getFirst());
    }

    @Test
    void anInitializerThatSearchesAChangedClassPathTakesNoTime() throws Exception {
        List<String> hashes =
                AnotherJvm.run(AnotherJvm.agent().toList(), ChangedClassPath.class, List.of()).succeeded().stream()
                        .filter(line -> line.startsWith(MARK)).toList();

        assertThat(hashes).hasSize(2).containsOnly(hashes.getFirst());
    }

    /** Runs in a JVM of its own. It writes to a directory of the class path, in which the JDK then looks for a selector provider. */
    static final class ChangedClassPath {
        private ChangedClassPath() {
        }

        public static void main(String[] args) throws Exception {
            var classes = Path.of(ChangedClassPath.class.getProtectionDomain().getCodeSource().getLocation().toURI());
            for (int i = 0; i < 2; i++) {
                var run = Simulator.seed(0).run(sim -> {
                    Files.createDirectories(classes.resolve("META-INF/services/new"));
                    ServerSocketChannel.open().close();
                });
                System.out.println(MARK + run.nanos() + " ns, " + run.hash());
            }
        }
    }

    /** Its initializer passes a scheduling point that would end a long computation. */
    static final class Wakes {
        static {
            LockSupport.unpark(Thread.currentThread());
            synchronized (Wakes.class) {
                Wakes.class.notifyAll();
            }
        }

        private Wakes() {
        }
    }

    /** Runs in a JVM of its own. Two nodes compute for so long that their scheduling points become sparse. */
    static final class BusyNodes {
        private BusyNodes() {
        }

        public static void main(String[] args) {
            for (int run = 0; run < 2; run++) {
                System.out.println(MARK + Simulator.seed(0).result(sim -> {
                    sim.node("a").main(() -> compute(new AtomicInteger())).start();
                    sim.node("b").main(() -> compute(new AtomicInteger())).start();
                    Thread.sleep(1_000);
                }).hash());
            }
        }

        private static void compute(AtomicInteger counter) throws ClassNotFoundException {
            while (counter.incrementAndGet() < 20_000) {
                if (counter.get() == 10_000) {
                    Class.forName(Wakes.class.getName());
                }
            }
        }
    }

    /** Its initializer fills a cache, fixes a default and changes settings of the JDK. */
    static final class Shared {
        static final String READ = System.getProperty("read");

        static {
            url("ftp://host/");
            System.setProperty("written", TimeZone.getDefault().getID());
            Security.setProperty("written", "yes");
            CookieHandler.setDefault(new CookieManager());
        }

        private Shared() {
        }

        private static URL url(String text) {
            try {
                return URI.create(text).toURL();
            } catch (MalformedURLException e) {
                throw new IllegalArgumentException(text, e);
            }
        }
    }

    /** Runs in a JVM of its own. */
    static final class TwoRuns {
        private TwoRuns() {
        }

        public static void main(String[] args) {
            for (int run = 0; run < 2; run++) {
                Simulator.seed(0).run(_ -> System.out.println(MARK + observe()));
            }
        }

        /** Tomcat installs such a factory. The initializer of {@code JceSecurity}, behind {@code Cipher}, creates an HTTP URL. */
        private static List<String> observe() throws Exception {
            List<String> seen = new ArrayList<>();
            URL.setURLStreamHandlerFactory(protocol -> {
                seen.add("asked for " + protocol);
                return null;
            });
            System.setProperty("read", "set by the body");
            Cipher.getInstance("AES/GCM/NoPadding");
            String read = Shared.READ;
            seen.clear();
            Shared.url("http://host/");
            Shared.url("ftp://host/");
            System.setProperty("user.timezone", "Asia/Tokyo");
            Stream.of(TimeZone.getDefault().getID(), System.getProperty("written"), Security.getProperty("written"),
                    CookieHandler.getDefault(), read).map(String::valueOf).forEach(seen::add);
            return seen;
        }
    }
}
