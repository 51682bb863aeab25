package dev.detsim.tests.child;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.DetsimAgent;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests for a JVM without the agent, and a main method that runs them as an IDE does. */
class ChildSamples {
    private static int runs;

    /** Arguments: the names of the methods. It loads the test class before JUnit, as IDEs do. */
    public static void main(String[] names) {
        var methods = Stream.of(names).map(name -> DiscoverySelectors.selectMethod(ChildSamples.class, name)).toList();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(methods).build(),
                new TestExecutionListener() {
                    @Override
                    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                        if (test.isTest()) {
                            System.out.println(test.getDisplayName() + " " + result);
                        }
                    }
                });
    }

    @Test
    void plain() {
        assertThat(DetsimAgent.isOnCommandLine()).isFalse();
    }

    @Simulation(seed = 3, races = "off")
    void direct() throws InterruptedException {
        count();
    }

    @Timeout(60)
    @Simulation(seed = 3, races = "off")
    void throughJupiter() throws InterruptedException {
        count();
    }

    private static synchronized void increment() {
        runs++;
    }

    private static void count() throws InterruptedException {
        var other = Thread.ofPlatform().start(ChildSamples::increment);
        increment();
        other.join();
        System.out.println("counted " + runs + " in " + System.getProperty("shop", "no shop"));
    }

    @Simulation(seeds = 1, races = "off")
    void endsItsJvm() throws Exception {
        Detsim.escape("halt", () -> {
            Runtime.getRuntime().halt(42);
            return 0;
        });
    }

    @Simulation(seeds = 2)
    void hasADataRace() throws InterruptedException {
        var other = Thread.ofPlatform().start(() -> runs++);
        runs++;
        other.join();
    }

    private static final class Shop {
        final int[] shelves = {0};
        final List<Integer> orders = new ArrayList<>();
        int sold;
        @Nullable
        String owner;

        @SuppressWarnings("ThreadPriorityCheck") // The yield widens the race.
        void sell() {
            int before = sold;
            shelves[0] = before;
            Thread.yield();
            sold = before + 1;
            synchronized (this) {
                orders.add(before);
            }
        }
    }

    @Simulation(seeds = 100, date = "2028-02-29")
    void losesAnUpdate() throws InterruptedException {
        var shop = new Shop();
        var other = Thread.ofPlatform().start(shop::sell);
        shop.sell();
        other.join();
        assertThat(shop.sold).isEqualTo(shop.orders.size());
    }

    @Simulation(seeds = 2, date = "2028-02-29")
    @SuppressWarnings("NullAway")
    void dereferencesNull() {
        System.out.println(new Shop().owner.length());
    }

    /** The name of the JVM's main thread outlives a run. */
    @Simulation(seeds = 20)
    void failsAfterAnotherRun() throws Exception {
        assertThat(Detsim.escape("leak",
                () -> Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().equals("main"))
                        .peek(thread -> thread.setName("renamed")).toList().size()))
                .isPositive();
    }

    @Simulation(seeds = Integer.MAX_VALUE)
    void endless() throws InterruptedException {
        Thread.sleep(1);
    }
}
