package dev.detsim.tests.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Partition;
import dev.detsim.RestartPolicy;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** What users get wrong in a body: each message names the value, what was expected, or what to do. */
class NodeMistakesTest {
    private static final String OUTSIDE = " was used outside its simulation: use it in the test method, or in threads"
            + " that the test method starts";

    /** A body that may throw. */
    private interface Body {
        void run(Sim sim) throws Exception;
    }

    private static void inWorld(Body body) {
        assertThat(Worlds.run(RunOptions.of(1), body::run).failure()).isEmpty();
    }

    private static void assertRefused(ThrowingCallable call, String message) {
        assertThatThrownBy(call).isInstanceOfAny(IllegalArgumentException.class, IllegalStateException.class)
                .hasMessage(message);
    }

    @Test
    void nodeNamesAreUnique() {
        inWorld(sim -> {
            sim.node("db");
            assertRefused(() -> sim.node("db"), "node name [db] is taken: give each node a name of its own");
            assertRefused(() -> sim.node("test"), "node name [test] is taken: give each node a name of its own");
        });
    }

    @Test
    void nodeNamesAreHostNames() {
        inWorld(sim -> assertRefused(() -> sim.node("my db"),
                "node name [my db]: expected letters, digits, dots and hyphens"));
    }

    @Test
    void limitsAreCountedInNanoseconds() {
        assertRefused(() -> Simulator.seed(1).timeLimit(Duration.ofHours(999_999_999)),
                "time limit [PT999999999H]: expected at most 292 years");
    }

    @Test
    void nodeNamesLeadToTheNode() {
        inWorld(sim -> {
            for (String name : List.of("localhost", "LocalHost", "10.0.0.99")) {
                assertThatThrownBy(() -> sim.node(name)).hasMessageStartingWith(
                        "node name [" + name + "] resolves to an address other than the node's [10.0.0.2]: give it");
            }
            assertThat(sim.node("10.0.0.99", "10.0.0.99").name()).isEqualTo("10.0.0.99");
            assertThat(sim.node("1").name()).isEqualTo("1");
            assertThat(sim.node("1a").address()).isEqualTo(InetAddress.getByName("1a"));
        });
    }

    /** As those of real hosts do. Two that differ in nothing else are still two. */
    @Test
    void nodeNamesIgnoreCase() {
        inWorld(sim -> {
            Node server = sim.node("Server");
            assertThat(InetAddress.getByName("server")).isEqualTo(server.address());
            assertThat(InetAddress.getByName("SERVER")).isEqualTo(server.address());
        });
        inWorld(sim -> {
            Node server = sim.node("Server");
            Node other = sim.node("server");
            assertThat(InetAddress.getByName("server")).isEqualTo(other.address());
            assertThat(InetAddress.getByName("Server")).isEqualTo(server.address());
        });
    }

    @Test
    void nodeAddressesAreUnique() {
        inWorld(sim -> {
            sim.node("one", "10.9.9.9");
            assertRefused(() -> sim.node("two", "10.9.9.9"),
                    "address [10.9.9.9] of node [two] is taken by node [one]: give each node an address of its own");
        });
    }

    @Test
    void nodeAddressesAreLiterals() {
        inWorld(sim -> {
            assertRefused(() -> sim.node("n", "localhost"),
                    "address [localhost] of node [n]: expected an IPv4 literal such as 10.0.0.7");
            assertRefused(() -> sim.node("n", "10.0.0.300"),
                    "address [10.0.0.300] of node [n]: expected an IPv4 literal such as 10.0.0.7");
            for (String shared : List.of("127.0.0.1", "0.0.0.0", "224.0.0.1", "255.255.255.255")) {
                assertRefused(() -> sim.node("n", shared), "address [" + shared
                        + "] of node [n]: expected a unicast address such as 10.0.0.7");
            }
        });
    }

    @Test
    void countsOfNodesArePositive() {
        inWorld(sim -> assertRefused(() -> sim.nodes("n", 0), "node count for prefix [n] is [0]: expected 1 or more"));
    }

    @Test
    void nodesNeedAMain() {
        inWorld(sim -> assertRefused(() -> sim.node("n").start(),
                "node [n] has no main method to run: call main(...) before start()"));
    }

    @Test
    void mainClassesNeedAMainMethod() {
        inWorld(sim -> assertRefused(() -> sim.node("n").main(NodeMistakesTest.class),
                "main class [dev.detsim.tests.input.NodeMistakesTest]: expected a method public static void main(String[])"));
    }

    @Test
    void nodesAreNotStartedTwice() {
        inWorld(sim -> {
            Node node = sim.node("n").main(() -> Thread.sleep(Duration.ofHours(1))).start();
            assertRefused(node::start, "node [n] is already running: call kill() first, or restart()");
        });
    }

    @Test
    void onlyNodesThatRunAreCalled() {
        inWorld(sim -> assertRefused(() -> sim.node("n").call(() -> 1),
                "node [n] is not running: call start() before call(...)"));
    }

    @Test
    void nodesThatAreKilledDoNotAnswer() {
        inWorld(sim -> {
            Node node = sim.node("n").main(() -> Thread.sleep(Duration.ofHours(1))).start();
            Thread.ofPlatform().start(() -> {
                LockSupport.parkNanos(60_000_000_000L);
                node.kill();
            });
            assertRefused(() -> node.call(() -> {
                Thread.sleep(Duration.ofHours(1));
                return 1;
            }), "node [n] was killed before the call returned");
        });
    }

    @Test
    void durationsAreNotNegative() {
        Duration negative = Duration.ofSeconds(-1);
        inWorld(sim -> {
            Node node = sim.node("n");
            assertNamesNull(() -> node.stop(negative),
                    "stop timeout of node [n] is [PT-1S]: expected a duration that is not negative");
            assertNamesNull(() -> node.restarts(RestartPolicy.ALWAYS, negative),
                    "restart delay of node [n] is [PT-1S]: expected a duration that is not negative");
            assertNamesNull(() -> sim.eventually("an answer", negative, () -> true),
                    "timeout of eventually [an answer] is [PT-1S]: expected a duration that is not negative");
            assertNamesNull(() -> Faults.swarm().pace(negative, Duration.ZERO),
                    "the mean duration of faults is [PT0S] and the mean gap is [PT-1S]: expected durations of zero or more");
        });
    }

    private static void assertNamesNull(ThrowingCallable call, String message) {
        assertThatThrownBy(call).isInstanceOfAny(NullPointerException.class, IllegalArgumentException.class)
                .hasMessage(message);
    }

    @Test
    void nothingOfANodeIsNull() {
        inWorld(sim -> {
            Node node = sim.node("n");
            assertNamesNull(() -> node.main((Node.Main) null),
                    "main of node [n] is [null]: expected the code that the node runs");
            assertNamesNull(() -> node.main((Class<?>) null),
                    "main of node [n] is [null]: expected a class with a main method");
            assertNamesNull(() -> node.property("k", null),
                    "system property [k] is [null]: expected a string. To leave it unset, omit the call");
            assertNamesNull(() -> node.variable(null, "v"), "environment variable [null]: expected a name");
            assertNamesNull(() -> node.call(null), "call of node [n] is [null]: expected a function");
            assertNamesNull(() -> sim.node("m", null),
                    "address [null] of node [m]: expected an IPv4 literal such as 10.0.0.7");
        });
    }

    @Test
    void nothingOfAWorldIsNull() {
        inWorld(sim -> {
            assertNamesNull(() -> sim.faults(null, List.of()),
                    "faults [null]: expected, for example, Faults.swarm()");
            assertNamesNull(() -> sim.faults(Faults.swarm(), null),
                    "fault targets [null]: expected a list of nodes");
            assertNamesNull(() -> sim.always(null, () -> true),
                    "invariant name is [null]: expected a description");
            assertNamesNull(() -> sim.eventually("g", null, () -> true),
                    "timeout of eventually [g] is [null]: expected a duration");
            assertNamesNull(() -> sim.allowUncaught(null),
                    "exception type [null]: expected the class of an exception");
            assertNamesNull(() -> sim.network().partition(null, List.of()),
                    "first group of a partition [null]: expected a collection of nodes");
            assertNamesNull(() -> sim.network().partition(sim.nodes("n", 2), (Partition) null),
                    "shape of a partition [null]: expected a Partition, such as HALVES");
            assertNamesNull(() -> sim.network().latency(null, null), "minimum latency [null]: expected a duration");
        });
    }

    @Test
    void aConditionThatThrowsIsNamed() {
        BooleanSupplier broken = () -> List.of().getFirst().equals(1);
        assertThat(Worlds.run(RunOptions.of(1), sim -> {
            sim.always("one leader", broken);
            Thread.sleep(1);
        }).failure()).hasValueSatisfying(thrown -> assertThat(thrown).hasMessageMatching(
                "invariant \\[one leader] threw after step \\d+: java.util.NoSuchElementException"));
        inWorld(sim -> assertThatThrownBy(() -> sim.eventually("a leader", Duration.ofSeconds(1), broken))
                .hasMessage("the condition of eventually [a leader] threw: java.util.NoSuchElementException")
                .hasCauseInstanceOf(NoSuchElementException.class));
    }

    @Test
    void anAssertionMayHoldLaterAndSaysWhatIsMissingIfItNeverDoes() {
        inWorld(sim -> {
            long start = sim.now().toSeconds();
            BooleanSupplier twoSeconds = () -> {
                assertThat(sim.now().toSeconds() - start).isEqualTo(2);
                return true;
            };
            sim.eventually("two seconds", Duration.ofSeconds(3), twoSeconds);
            assertThat(sim.now().toSeconds() - start).isEqualTo(2);
            Thread.sleep(1_000);
            assertThatThrownBy(() -> sim.eventually("two seconds", Duration.ofSeconds(1), twoSeconds))
                    .hasMessageStartingWith("condition [two seconds] did not become true within 1 s of virtual time: ")
                    .hasMessageContaining("expected: 2").hasCauseInstanceOf(AssertionError.class);
        });
    }

    @Test
    void faultsFitTheNodes() {
        inWorld(sim -> assertRefused(() -> sim.faults(Faults.swarm().quorum(4), sim.nodes("n", 3)),
                "quorum is [4] for [3] nodes: expected 0 to 3. Change it with Faults.quorum"));
    }

    @Test
    void faultsOfTheNetworkHaveBounds() {
        inWorld(sim -> {
            assertRefused(() -> sim.network().loss(1.5), "loss rate [1.5]: expected a probability from 0 to 1");
            assertRefused(() -> sim.network().latency(Duration.ofNanos(2), Duration.ofNanos(1)),
                    "latency from [2 ns] to [1 ns]: expected 0 <= minimum <= maximum");
            assertRefused(() -> sim.network().slow(Duration.ZERO, Duration.ofSeconds(Long.MAX_VALUE)),
                    "maximum latency [PT2562047788015215H30M7S]: expected at most 100 years");
            Node twice = sim.node("n");
            assertRefused(() -> sim.network().partition(List.of(twice, twice), Partition.HALVES),
                    "partition of [n, n]: expected each node only once; remove the duplicates");
        });
    }

    @Test
    void simAndNodesAreUsedInTheirWorldOnly() {
        List<Sim> sims = new ArrayList<>();
        List<Node> nodes = new ArrayList<>();
        inWorld(sim -> {
            sims.add(sim);
            nodes.add(sim.node("n").main(() -> Thread.sleep(1)));
        });
        assertOutside(sims.getFirst(), nodes.getFirst());
        inWorld(_ -> assertOutside(sims.getFirst(), nodes.getFirst()));
    }

    private static void assertOutside(Sim sim, Node node) {
        assertRefused(() -> sim.node("m"), "Sim" + OUTSIDE);
        assertRefused(() -> sim.always("true", () -> true), "Sim" + OUTSIDE);
        assertRefused(sim::heal, "Sim" + OUTSIDE);
        assertRefused(node::start, "node [n]" + OUTSIDE);
        assertRefused(node::kill, "node [n]" + OUTSIDE);
        assertRefused(node::restart, "node [n]" + OUTSIDE);
        assertRefused(node::pause, "node [n]" + OUTSIDE);
        assertRefused(node::resume, "node [n]" + OUTSIDE);
        assertRefused(() -> node.call(() -> 1), "node [n]" + OUTSIDE);
    }

    @Test
    void worldsDoNotContainWorlds() {
        inWorld(_ -> assertRefused(() -> Worlds.run(RunOptions.of(2), _ -> Thread.yield()),
                "a simulation was started inside another simulation: start it from a plain JUnit test or another thread that is not simulated"));
    }
}
