package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** A warning about a class loader appears in the summary of each test that uses the loader, and of no other. */
class RunWarningsTest {
    private static final String UNLOCKED = "warning: no scheduling points in loadClass of " + Slow.class.getName();
    private static final String REMEDY = "waits while it loads a class. Run the test with -XX:TieredStopAtLevel=1";

    @Test
    void onlyTheTestsThatUseTheLoaderWarn() {
        assertThat(Outcome.of(Programs.class, "loads").passed()).containsOnlyOnce(UNLOCKED);
        assertThat(Outcome.of(Programs.class, "unrelated").passed()).doesNotContain(Slow.class.getName());
        assertThat(Outcome.of(Programs.class, "loads", "seed", "0").passed()).containsOnlyOnce(UNLOCKED);
    }

    @Test
    void aFailingSweepNamesTheRemedyIfTheOptimizingCompilerIsOn() {
        String level = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("TieredStopAtLevel").getValue();

        assertThat(Outcome.of(Programs.class, "loadsAndFails").failed().contains(REMEDY)).isEqualTo(level.equals("4"));
    }

    static class Programs {
        @Simulation(seeds = 2)
        void loads() throws Exception {
            new Slow().loadClass(Catalog.class.getName());
        }

        @Simulation(seeds = 2)
        void loadsAndFails() throws Exception {
            loads();
            throw new AssertionError("fails");
        }

        @Simulation(seeds = 2)
        void unrelated() {
        }
    }

    private static final class Slow extends ClassLoader {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.equals(Catalog.class.getName())) {
                return super.loadClass(name, resolve);
            }
            LockSupport.parkNanos(1_000_000);
            try (var in = Objects.requireNonNull(Catalog.class.getResourceAsStream("Catalog.class"))) {
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
