package dev.detsim.core.world.symptoms;

import dev.detsim.core.time.Clock;
import java.util.LinkedHashMap;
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

    /** Notes that a node is about to be killed or stopped, or to lose its power. */
    public void ending(String node) {
        log.observe(null, () -> {
            log.settleLocks(node::equals);
            health(node).ifPresent(own -> own.ended(clock.now()));
            log.faults.disable(node);
        });
    }

    /** Notes that a node is paused, or resumed. */
    public void paused(String node, boolean isPaused) {
        log.observe(null, () -> {
            if (isPaused) {
                log.faults.disable(node);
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
            log.add(symptom, null);
        }));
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
