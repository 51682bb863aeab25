package dev.detsim.tests.peek;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Condition;
import dev.detsim.InvariantViolation;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** {@code Node.peek}, and conditions that would wait. */
@SuppressWarnings({"AddressSelection", "ThreadPriorityCheck"}) // Addresses and the scheduler are simulated.
class PeekTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    static RunResult passing(SimBody body) {
        return Simulator.seed(1).run(body);
    }

    static Throwable failure(SimBody body) {
        RunResult run = Simulator.seed(1).result(body);
        assertThat(run.leftovers()).isEmpty();
        return run.failure().orElseThrow();
    }

    static Node serve(Sim sim, Node.Main work) {
        return sim.node("server").main(() -> {
            work.run();
            Thread.sleep(Long.MAX_VALUE);
        }).start();
    }

    @Test
    void anInvariantSeesEachNodesOwnField() {
        assertThat(failure(sim -> {
            List<Node> servers = sim.nodes("server", 2);
            sim.always("one leader", () -> servers.stream()
                    .filter(server -> server.peek(() -> Leader.term).orElse(0) == 7).count() < 2);
            for (Node server : servers) {
                server.main(() -> {
                    Leader.term = 7;
                    Thread.sleep(1_000);
                }).start();
                Thread.sleep(10);
                assertThat(sim.now()).isLessThan(Duration.ofMillis(15));
            }
        })).isInstanceOf(InvariantViolation.class).hasMessageContaining("[one leader] does not hold");
    }

    @Test
    void anInvariantThatHoldsForTheServerPassesAcrossARestart() {
        passing(sim -> {
            Node server = serve(sim, () -> Leader.term += 7);
            sim.always("the term stays below 10", () -> server.peek(() -> Leader.term).orElse(0) < 10);
            Thread.sleep(10);
            server.restart();
            Thread.sleep(10);
        });
    }

    @Test
    void itAgreesWithACallAndIsEmptyWhileTheNodeIsDown() {
        passing(sim -> {
            Node server = sim.node("server").property("limit", "9").clock(Duration.ofDays(1), 0).main(() -> {
                Leader.term += Leader.LIMIT;
                Thread.sleep(Long.MAX_VALUE);
            });
            assertThat(server.peek(() -> 1)).isEmpty();
            server.start();
            Thread.sleep(1_000);
            assertThat(server.peek(() -> Leader.term)).contains(9).contains(server.call(() -> Leader.term));
            assertThat(server.peek(() -> System.getProperty("limit"))).contains("9");
            assertThat(server.peek(System::currentTimeMillis).orElseThrow() - System.currentTimeMillis())
                    .isBetween(86_399_000L, 86_400_000L);
            assertThat(server.peek(() -> Leader.current)).isEmpty();
            server.pause();
            assertThat(server.peek(Leader::term)).contains(9);
            server.kill();
            assertThat(server.peek(Leader::term)).isEmpty();
            server.restart();
            sim.eventually("a new process", SECOND, () -> server.peek(Leader::term).orElseThrow() == 9);
            assertThat(Leader.term).isZero();
        });
    }

    @Test
    void itTakesNoTimeAndLetsNoThreadRun() {
        for (int seed = 0; seed < 10; seed++) {
            Simulator.seed(seed).run(sim -> {
                Node server = serve(sim, () -> {
                    for (int i = 0; i < 10_000; i++) {
                        Leader.term++;
                    }
                });
                Thread.yield();
                assertThat(server.peek(() -> {
                    var before = List.of(sim.now(), sim.step(), Leader.term);
                    for (int i = 0; i < 1_000; i++) {
                        assertThat(Leader.SESSIONS.get(System.nanoTime() + ":" + Leader.VOTES.get())).isNull();
                    }
                    return before.equals(List.of(sim.now(), sim.step(), Leader.term));
                })).contains(true);
            });
        }
    }

    @Test
    void anInvariantThatPeeksDoesNotChangeTheRun() {
        long[] hashes = new long[2];
        for (int run = 0; run < 2; run++) {
            boolean[] peeks = {run == 1};
            hashes[run] = passing(sim -> {
                Node server = serve(sim, () -> {
                    System.setProperty("limit", "5");
                    Thread.sleep(10);
                    System.out.println(Leader.LIMIT);
                });
                sim.always("any", () -> !peeks[0] || server.peek(() -> Leader.term).isPresent());
                Thread.sleep(100);
                assertThat(server.call(() -> Leader.LIMIT)).as("initialized by the server").isEqualTo(5);
            }).hash();
        }
        assertThat(hashes[1]).isEqualTo(hashes[0]);
    }

    @Test
    void aClassThatOnlyItsNodeCanInitializeIsEmptyUntilThen() {
        assertThat(failure(sim -> {
            Node server = sim.node("server").property("port", "7000").main(() -> {
                Thread.sleep(100);
                Listener.connections = Listener.PORT;
                Thread.sleep(100);
            }).start();
            assertThat(server.peek(() -> Listener.connections)).isEmpty();
            sim.always("few connections", () -> server.peek(() -> Listener.connections).orElse(0) < 10);
            Thread.sleep(1_000);
        })).hasMessageContaining("[few connections] does not hold");
    }

    @Test
    void aCheckedExceptionNamesTheNode() {
        passing(sim -> assertThatThrownBy(() -> serve(sim, () -> {}).peek(() -> {
            throw new IOException("closed");
        })).hasMessage("peek at node [server] threw: java.io.IOException: closed"));
    }

    @Test
    void anInvariantThatWouldWaitForAMonitorNamesItsHolder() {
        SimBody body = sim -> {
            var leader = new Leader();
            sim.always("few writes", () -> leader.writes() <= 3);
            serve(sim, leader::write);
            Thread.sleep(100);
        };
        assertThat(failure(body)).isInstanceOf(IllegalStateException.class).hasMessageStartingWith(
                "invariant [few writes] would wait for the monitor of a " + Leader.class.getName()
                        + " held by server/main")
                .hasStackTraceContaining("Leader.writes(");
        assertThat(Simulator.seed(1).result(body).hash()).isEqualTo(Simulator.seed(1).result(body).hash());
    }

    @Test
    void soDoesOneThatPeeksOrUsesAMonitorOfTheJdkInTheLastCheck() {
        assertThat(failure(sim -> {
            Node server = serve(sim, () -> Leader.INSTANCE.write());
            sim.always("peeks", () -> server.peek(() -> Leader.INSTANCE.writes()).orElse(0) <= 3);
            Thread.sleep(100);
        })).hasMessageContaining("[peeks] would wait for the monitor of a").hasMessageContaining("server/main");
        assertThat(failure(sim -> {
            List<String> list = Collections.synchronizedList(new ArrayList<>(List.of("a")));
            sim.always("last", 1_000_000, () -> !list.isEmpty());
            serve(sim, () -> {
                synchronized (list) {
                    Thread.sleep(1_000);
                }
            });
            Thread.sleep(100);
        })).hasMessageContaining("[last] would wait for the monitor of a java.util.Collections$Synchronized");
    }

    @Test
    void soDoesOneThatWouldWaitForALock() {
        var plain = new ReentrantLock();
        assertThat(failureWithLock(plain, plain)).hasMessageContaining("a ReentrantLock held by server/main");
        var readWrite = new ReentrantReadWriteLock();
        assertThat(failureWithLock(readWrite.writeLock(), readWrite.readLock()))
                .hasMessageContaining("a ReentrantReadWriteLock held by server/main");
    }

    private static Throwable failureWithLock(Lock ofServer, Lock ofInvariant) {
        return failure(sim -> {
            sim.always("locks", () -> {
                ofInvariant.lock();
                try {
                    return true;
                } finally {
                    ofInvariant.unlock();
                }
            });
            serve(sim, () -> {
                ofServer.lock();
                try {
                    Thread.sleep(50);
                } finally {
                    ofServer.unlock();
                }
            });
            Thread.sleep(100);
        });
    }

    @Test
    void aPeekOfTheTestMethodThatWouldWaitFailsToo() {
        assertThat(failure(sim -> {
            Node server = serve(sim, () -> {
                while (true) {
                    Leader.INSTANCE.write();
                }
            });
            Thread.sleep(1_002);
            server.peek(() -> Leader.INSTANCE.writes());
        })).hasMessageStartingWith("peek at node [server] would wait for the monitor of a")
                .hasMessageContaining("held by server/main");
        assertThat(failure(sim -> serve(sim, () -> {}).peek(() -> {
            Thread.sleep(1);
            return 0;
        }))).hasMessageStartingWith("peek at node [server] would wait: expected");
    }

    @Test
    void aCallInAnInvariantNamesPeek() {
        assertThat(failure(sim -> {
            Node server = serve(sim, () -> {});
            Condition asks = () -> server.call(Leader::term) == 0;
            sim.always("calls", asks);
        })).hasMessageContaining("use peek(...)");
    }

    @Test
    void aCheckedExceptionInEventuallyMeansNotYet() {
        passing(sim -> {
            Node server = serve(sim, () -> {
                Thread.sleep(200);
                try (var socket = new ServerSocket(7000); var client = socket.accept()) {
                    client.getOutputStream().write(42);
                    Leader.term = 1;
                }
            });
            sim.eventually("an answer", SECOND, () -> ask() == 42);
            sim.eventually("a term", SECOND, () -> server.call(Leader::term) == 1);
            BooleanSupplier runs = server::isRunning;
            sim.eventually("it runs", SECOND, runs);
        });
        assertThat(failure(sim -> {
            serve(sim, () -> {});
            sim.eventually("an answer", SECOND, () -> ask() == 42);
        })).hasMessageContaining("[an answer] did not become true").hasRootCauseInstanceOf(ConnectException.class);
    }

    @Test
    void anInterruptEndsEventually() {
        assertThat(failure(sim -> sim.eventually("never", SECOND, () -> {
            throw new InterruptedException();
        }))).isInstanceOf(InterruptedException.class);
    }

    private static int ask() throws IOException {
        try (var socket = new Socket("server", 7000)) {
            return socket.getInputStream().read();
        }
    }
}
