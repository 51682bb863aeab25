package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Exit;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a test learns of a process that has ended, how it asks it to end, and who starts it again. */
class ExitTest {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** A program that is asked to end while it sleeps; by itself, if it has a JVM of its own. */
    static final class Sleeper {
        private Sleeper() {
        }

        public static void main(String[] args) throws Exception {
            greet();
            new ProcessBuilder("kill", "-TERM", Long.toString(ProcessHandle.current().pid())).start();
            Thread.sleep(100_000);
        }

        static void sleep() throws InterruptedException {
            greet();
            Thread.sleep(100_000);
        }

        private static void greet() {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("bye")));
            System.out.println("hello");
        }
    }

    /** The same program, which does something else when it gets the signal. */
    static final class Handler {
        private Handler() {
        }

        public static void main(String[] args) throws Exception {
            listen();
            Sleeper.main(args);
        }

        static void listen() {
            Signals.handle("TERM", signal -> {
                System.out.println("asked by " + signal);
                System.exit(5);
            });
        }
    }

    private static Exit exit(Node.Main main, Duration patience) {
        Exit[] exit = new Exit[1];
        World.run(1, sim -> {
            Node node = sim.node("n").main(main).start();
            Thread.sleep(1_000);
            node.stop(patience);
            Thread.sleep(patience.plusMillis(100));
            assertThat(node.isRunning()).isFalse();
            exit[0] = node.exit().orElseThrow();
        });
        return exit[0];
    }

    /** The JVM itself is the oracle. */
    @Test
    void aStoppedProcessEndsAsAJvmDoes() throws Exception {
        ProcessResult real = AnotherJvm.run(List.of(), Sleeper.class, List.of());
        Exit simulated = exit(Sleeper::sleep, PATIENCE);
        assertThat(simulated.status()).isEqualTo(real.status());
        assertThat(simulated.lastWords().lines()).isEqualTo(real.lines()).containsExactly("hello", "bye");
    }

    @Test
    void aStoppedProcessRunsItsOwnHandler() throws Exception {
        ProcessResult real = AnotherJvm.run(List.of(), Handler.class, List.of());
        Exit simulated = exit(() -> {
            Handler.listen();
            Sleeper.sleep();
        }, PATIENCE);
        assertThat(simulated.status()).isEqualTo(real.status()).isEqualTo(5);
        assertThat(simulated.lastWords().lines()).isEqualTo(real.lines())
                .containsExactly("hello", "asked by SIGTERM", "bye");
    }

    @Test
    void aProcessThatIgnoresTheSignalIsKilled() {
        Exit exit = exit(() -> {
            Signals.handle("TERM", Signals.IGNORE);
            sleepForLong();
        }, PATIENCE);
        assertThat(exit).isEqualTo(new Exit(137, ""));
    }

    /** Its own handler ends it by {@code System.exit}, which is not by itself, either. */
    @Test
    void nobodyStartsWhatHasHandledTheSignal() {
        World.run(1, sim -> {
            Node node = sim.node("n").restarts(RestartPolicy.ALWAYS, Duration.ZERO).main(() -> {
                Handler.listen();
                sleepForLong();
            }).start();
            Thread.sleep(1_000);
            node.stop(PATIENCE);
            Thread.sleep(1_000);
            assertThat(node.isRunning()).isFalse();
        });
    }

    @Test
    void aProcessThatDoesNotEndInTimeIsKilled() {
        Exit exit = exit(() -> {
            Runtime.getRuntime().addShutdownHook(new Thread(ExitTest::sleepForLong));
            sleepForLong();
        }, PATIENCE);
        assertThat(exit).isEqualTo(new Exit(137, ""));
    }

    private static void sleepForLong() {
        try {
            Thread.sleep(100_000);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void statusesAreThoseOfAJvm(Ending ending) throws Exception {
        ProcessResult real = AnotherJvm.run(List.of(), Ending.class, List.of(ending.name()));
        World.run(1, sim -> {
            Node node = sim.node("n").main(ending::run).start();
            Thread.sleep(10_000);
            assertThat(node.exit().orElseThrow().status()).isEqualTo(real.status());
        });
    }

    @Test
    void aNodeWithoutPowerTellsNothing() {
        World.run(1, sim -> {
            Node node = World.started(sim, "n");
            assertThat(node.exit()).isEmpty();
            node.kill();
            assertThat(node.exit()).contains(new Exit(137, ""));
            node.start();
            node.powerOff();
            assertThat(node.exit()).isEmpty();
        });
    }

    @Test
    void onlyTheEndOfALongStoryIsKept() {
        World.run(1, sim -> {
            Node node = sim.node("n").main(() -> System.out.print("x".repeat(9_999) + "end")).start();
            Thread.sleep(1_000);
            assertThat(node.exit().orElseThrow().lastWords()).hasSize(4_096).endsWith("xend");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aSupervisorStartsWhatHasEnded(RestartPolicy policy) {
        AtomicInteger runs = new AtomicInteger();
        World.run(1, sim -> {
            sim.node("n").restarts(policy, Duration.ofSeconds(1)).main(() -> {
                if (runs.incrementAndGet() < 3) {
                    System.exit(1);
                }
            }).start();
            Thread.sleep(9_500);
        });
        assertThat(runs.get()).isEqualTo(switch (policy) {
            case NEVER -> 1;
            case ON_FAILURE -> 3;
            case ALWAYS -> 10;
        });
    }

    /** 143 is also the status of a process that SIGTERM has ended. */
    @Test
    void aSupervisorStartsWhatHasExitedWithAnyStatus() {
        AtomicInteger runs = new AtomicInteger();
        World.run(1, sim -> {
            sim.node("n").restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1)).main(() -> {
                runs.incrementAndGet();
                System.exit(143);
            }).start();
            Thread.sleep(2_500);
        });
        assertThat(runs.get()).isEqualTo(3);
    }

    @Test
    void nobodyStartsWhatTheTestHasEnded() {
        World.run(1, sim -> {
            Node node = World.started(sim, "n").restarts(RestartPolicy.ALWAYS, Duration.ZERO);
            node.stop(PATIENCE);
            Thread.sleep(1_000);
            assertThat(node.isRunning()).isFalse();
            node.start();
            node.kill();
            Thread.sleep(1_000);
            assertThat(node.isRunning()).isFalse();
        });
    }
}
