package dev.detsim.tests.suite;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.support.store.Namespace;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Tests in worlds see what a session listener stores. The listener is registered only in a JVM of its own. */
class SessionStoreTest {
    public static class GlobalSetup implements LauncherSessionListener {
        @Override
        public void launcherSessionOpened(LauncherSession session) {
            session.getStore().put(Namespace.GLOBAL, "licenses", new AtomicInteger(1));
        }
    }

    static class TakesTheLicense implements BeforeEachCallback {
        @Override
        public void beforeEach(ExtensionContext context) {
            var licenses = context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION,
                    ExtensionContext.Namespace.GLOBAL).get("licenses", AtomicInteger.class);
            assertThat(requireNonNull(licenses).getAndDecrement()).as("each seed has a store of its own").isOne();
        }
    }

    @ExtendWith(TakesTheLicense.class)
    static class Ordinary {
        @Test
        void runs() {
        }
    }

    @ExtendWith(TakesTheLicense.class)
    static class Annotated {
        @Simulation(seeds = 2, races = "off")
        void runs() {
        }
    }

    public static void main(String[] arguments) {
        var run =
                Run.of(Map.of("detsim.all", "true", "detsim.seeds", "2", "detsim.races", "off", "detsim.explain", "0"),
                        List.of(selectClass(Ordinary.class), selectClass(Annotated.class)));
        System.out.println("failures " + run.failures() + ", passed "
                + run.events().stream().filter(event -> event.matches("SUCCESSFUL.*TEST.*")).count());
    }

    @Tag("slow")
    @Test
    void bothKindsOfTestsSeeTheStore(@TempDir Path services) throws Exception {
        Files.writeString(Files.createDirectories(services.resolve("META-INF/services"))
                .resolve(LauncherSessionListener.class.getName()), GlobalSetup.class.getName());
        var classPath = services + File.pathSeparator + System.getProperty("java.class.path");

        assertThat(AnotherJvm.of(getClass()).withAgent().classPath(classPath).run().lines())
                .contains("failures [], passed 2");
    }
}
