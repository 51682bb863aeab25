package dev.detsim.core.world.symptoms;

import dev.detsim.core.time.Clock;
import dev.detsim.core.world.symptoms.Impact.Effect;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Follows the starts and ends of processes, for the record of symptoms. */
public final class NodeChanges {
    private final SymptomLog log;
    private final Clock clock;
    private final Map<String, NodeHealth> nodes = new LinkedHashMap<>();

    NodeChanges(SymptomLog log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    /** Notes that a node starts a process. */
    public void started(String node) {
        log.observe(null, () -> {
            nodes.computeIfAbsent(node, _ -> new NodeHealth()).started(clock.now());
            log.faults.enable(node);
        });
    }

    /** Notes that a node is about to be killed, which closes its connections. */
    public void killed(String node) {
        ending(node, "kill", Effect.END);
    }

    /** Notes that a node is about to be stopped, or to lose its power. {@code kind} is a noun for that. */
    public void ending(String node, String kind) {
        ending(node, kind, Effect.ANY);
    }

    private void ending(String node, String kind, Effect effect) {
        log.observe(null, () -> {
            log.settleLocks(node::equals);
            health(node).ifPresent(own -> own.ended(clock.now()));
            log.faults.disable(node, kind, effect);
        });
    }

    /** Notes that a node is paused, or resumed. */
    public void paused(String node, boolean isPaused) {
        log.observe(null, () -> {
            if (isPaused) {
                log.faults.disable(node, "pause", Effect.DELAY);
            } else {
                log.faults.enable(node);
            }
        });
    }

    /** Notes that a thread begins to end its node's process. */
    public void shutsDown(String node, String thread) {
        log.observe(null, () -> health(node).ifPresent(own -> own.shutsDown(thread, clock.now())));
    }

    /** Records that a process has exited by itself. {@code output} gives the end of what it has printed. */
    public void exited(String node, int status, boolean restarts, Supplier<String> output) {
        log.observe(null, () -> health(node).ifPresent(own -> {
            var symptom = own.describeExit(status, output, log.origin(node, ""));
            own.exited(symptom, status, restarts, log.faults);
            if (status != 0) {
                log.excuses.ofExit(node, replicasOf(node)).ifPresent(why -> own.addUnexplained(symptom, why));
            }
            log.add(symptom, null);
        }));
    }

    /** Returns the nodes whose names differ from this one only in their digits, as those of {@code Sim.nodes} do. */
    private List<String> replicasOf(String node) {
        String stem = node.replaceAll("\\d", "");
        return nodes.keySet().stream().filter(other -> other.replaceAll("\\d", "").equals(stem)).toList();
    }

    /** Notes that the test has asked how a node's process has ended. */
    public void exitIsExpected(String node) {
        log.observe(null, () -> health(node).ifPresent(NodeHealth::exitIsExpected));
    }

    /** Returns empty for the node of the test. */
    Optional<NodeHealth> health(String node) {
        return Optional.ofNullable(nodes.get(node));
    }

    Stream<NodeHealth> all() {
        return nodes.values().stream();
    }
}
