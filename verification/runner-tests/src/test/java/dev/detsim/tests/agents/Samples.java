package dev.detsim.tests.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.junit.Simulation;
import java.time.Instant;
import java.util.Arrays;
import java.util.Timer;
import java.util.TimerTask;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests for JVMs with other agents. Their output is part of the trace hash. */
class Samples {
    /** {@link WeavingAgent} replaces this constant by the current time. */
    static final long NO_TIME = -77;
    private static int count;

    /** Runs the methods with these names. */
    public static void main(String[] names) {
        var methods = Arrays.stream(names).map(name -> DiscoverySelectors.selectMethod(Samples.class, name)).toList();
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

    /** A class of a library, such as an event loop, that an IDE's agent changes too. */
    static final class Task implements Runnable {
        @Override
        public void run() {
            System.out.println(count++ + " " + new Object().hashCode() + " " + hashCode());
            Arrays.stream(new Throwable().getStackTrace()).limit(6).forEach(System.out::println);
        }
    }

    @Simulation(seed = 3, races = "off", date = "2028-02-29")
    void usesFutures() throws Exception {
        try (var pool = Executors.newFixedThreadPool(2)) {
            var task = pool.submit(new Task());
            var stages = CompletableFuture.runAsync(new Task(), pool).thenCombine(CompletableFuture.supplyAsync(() -> {
                new Task().run();
                return 0;
            }, pool), (_, _) -> 0);
            task.get();
            stages.get();
            System.out.println(task.hashCode() + " " + new TreeSet<>(System.getProperties().stringPropertyNames()));
        }
    }

    @Simulation(seed = 3, races = "off", date = "2028-02-29")
    void seesWhatWasWoven() {
        assertThat(Instant.ofEpochMilli(NO_TIME).toString()).startsWith("2028-02-29");
        var timer = new Timer(true);
        assertThatThrownBy(() -> timer.schedule(new TimerTask() {
            @Override
            public void run() {
                count++;
            }
        }, -1)).hasMessage("woven message");
        assertThat(++WeavingAgent.uses).isPositive();
    }

    @Test
    void plain() {
        assertThat(CompletableFuture.supplyAsync(() -> 2).join()).isEqualTo(2);
    }
}
