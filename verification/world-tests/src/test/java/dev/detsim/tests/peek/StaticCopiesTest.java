package dev.detsim.tests.peek;

import static dev.detsim.tests.peek.PeekTest.failure;
import static dev.detsim.tests.peek.PeekTest.passing;
import static dev.detsim.tests.peek.PeekTest.serve;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.SimBody;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A condition that reads the test's copy of a static field, while a node writes its own. */
class StaticCopiesTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static int ofTheTestClass;

    private static SimBody checking(BooleanSupplier invariant, Node.Main server) {
        return sim -> {
            sim.always("holds", invariant);
            serve(sim, server);
            Thread.sleep(1_000);
        };
    }

    private static void assertMisreads(String field, SimBody body) {
        assertThat(failure(body)).isInstanceOf(IllegalStateException.class).hasMessageContaining(
                "reads the test's copy of the static field [" + Leader.class.getName() + "." + field + "]")
                .hasMessageContaining("node [server]").hasMessageContaining("node.peek");
    }

    @Test
    void eachWayToReadTheFieldFails() {
        Node.Main writes = () -> Leader.term = 7;
        assertMisreads("term", checking(() -> Leader.term == 0, writes));
        assertMisreads("term", checking(() -> Leader.term() >= 0, writes));
        assertMisreads("term", checking(() -> Stream.of(0).allMatch(least -> Leader.term >= least), writes));
    }

    @Test
    void soDoesAnObjectThatTheConditionHasCaptured() {
        assertMisreads("INSTANCE", sim -> {
            sim.always("bound", Leader.INSTANCE::isEmpty);
            serve(sim, () -> Leader.INSTANCE.entries.add("a"));
            Thread.sleep(100);
        });
        assertMisreads("SESSIONS", sim -> {
            var sessions = Leader.SESSIONS;
            sim.always("local variable", () -> sessions.size() < 2);
            serve(sim, () -> Leader.SESSIONS.put("a", ""));
            Thread.sleep(100);
        });
        passing(sim -> {
            String role = Leader.role;
            sim.always("only a text", () -> !role.isEmpty());
            serve(sim, () -> Leader.role = "leader");
            Thread.sleep(100);
        });
    }

    @Test
    void eachWayToChangeItsStateFails() {
        assertMisreads("VOTES", checking(() -> Leader.VOTES.get() < 2, () -> Leader.VOTES.addAndGet(2)));
        assertMisreads("SESSIONS",
                checking(() -> Leader.SESSIONS.values().size() < 2, () -> Leader.SESSIONS.put("a", "")));
        assertMisreads("DEFAULTS",
                checking(() -> Objects.equals(Leader.DEFAULTS.get("quorum"), 2),
                        () -> Leader.DEFAULTS.put("quorum", 1)));
        assertMisreads("MATCHED", checking(() -> Leader.MATCHED[2] == 0, () -> Leader.MATCHED[2] = 1));
        assertMisreads("INSTANCE",
                checking(() -> Leader.INSTANCE.entries.isEmpty(), () -> Leader.INSTANCE.entries.add("a")));
        assertMisreads("current", checking(() -> Leader.current == null, () -> Leader.current = new Leader()));
    }

    @Test
    void aWriteCountsEvenIfItIsUndoneOrItsProcessEnds() {
        assertMisreads("inFlight", checking(() -> Leader.inFlight <= 1, () -> {
            Leader.inFlight += 2;
            Thread.sleep(10);
            Leader.inFlight -= 2;
        }));
        assertMisreads("term", checking(() -> Leader.term == 0, () -> {
            Leader.term = 7;
            Runtime.getRuntime().halt(0);
        }));
    }

    @Test
    void theOrderOfTheTestsActionsDoesNotMatter() {
        assertMisreads("term", sim -> {
            Leader.term = 0;
            Leader.VOTES.incrementAndGet();
            serve(sim, () -> Leader.term = 7);
            Thread.sleep(100);
            sim.always("late", 100, () -> Leader.term == 0);
        });
        assertMisreads("term", sim -> {
            var isElected = new AtomicBoolean();
            sim.always("after many checks", () -> !isElected.get() || Leader.term() == 0);
            serve(sim, () -> {
                for (int i = 0; i < 300; i++) {
                    Thread.sleep(1);
                }
                Leader.term = 7;
                isElected.set(true);
                Thread.sleep(1);
                isElected.set(false);
            });
            Thread.sleep(1_000);
        });
    }

    @Test
    void eventuallyFailsWhetherItsConditionIsTrueOrFalse() {
        for (int wanted : new int[] {0, 7}) {
            assertMisreads("term", sim -> {
                serve(sim, () -> Leader.term = 7);
                sim.eventually("the term", SECOND, () -> Leader.term == wanted);
                Thread.sleep(100);
            });
        }
    }

    @Test
    void aFieldThatTheNodeDoesNotWritePasses() {
        passing(sim -> {
            sim.always("constants", () -> {
                Leader.LOG.fine("checks");
                return Leader.isValid(Leader.LIMIT) && Leader.NAME.size() == 1 && Leader.DEFAULTS.containsKey("quorum");
            });
            sim.node("server").property("limit", "9").property("name", "other").main(() -> {
                Leader.term = Leader.DEFAULTS.keySet().size() + Leader.DEFAULTS.entrySet().size();
                Leader.LOG.setLevel(Level.OFF);
                Thread.sleep(100);
            }).start();
            Thread.sleep(1_000);
        });
    }

    @Test
    void aCopyThatTheTestWritesBeforeOrAfterwardsPasses() {
        passing(sim -> {
            Leader.SESSIONS.put("client", "");
            sim.always("the client's own", () -> Leader.term < 2 && Leader.SESSIONS.size() == 1);
            serve(sim, () -> {
                Leader.term = 7;
                Leader.SESSIONS.put("server", "");
            });
            Thread.sleep(1_000);
            Leader.term++;
        });
    }

    @Test
    void aSharedFieldAndAPeekPass() {
        passing(sim -> {
            Node server = serve(sim, () -> ofTheTestClass = Leader.term = 7);
            sim.always("shared", () -> ofTheTestClass <= 7 && server.peek(() -> Leader.term).orElse(0) <= 7);
            sim.eventually("peeked", SECOND, () -> server.peek(Leader::term).orElse(0) == 7);
        });
    }

    @Test
    void onlyAClientThatWaitsMayReadItsCopyIndirectly() {
        passing(sim -> {
            serve(sim, () -> Leader.term = 7);
            sim.eventually("an answer", SECOND, () -> Client.ask(10));
            Thread.sleep(100);
        });
        assertMisreads("term", sim -> {
            serve(sim, () -> Leader.term = 7);
            sim.eventually("no request", SECOND, () -> Client.ask(0));
            Thread.sleep(100);
        });
        assertMisreads("term", sim -> {
            serve(sim, () -> Leader.term = 7);
            sim.eventually("also directly", SECOND, () -> Client.ask(10) && Leader.term == 0);
            Thread.sleep(100);
        });
    }
}
