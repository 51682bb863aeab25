package dev.detsim.core.plan;

import dev.detsim.core.trace.Durations;
import java.util.List;

/** Describes faults in English, for reports. */
final class FaultDescriptions {
    private FaultDescriptions() {
    }

    /** Returns the sentence for a fault. {@code nodes} lists all nodes that get faults, or is empty if they are unknown. */
    static String of(FaultEvent fault, List<String> nodes) {
        List<String> targets = fault.targets();
        String names = String.join(", ", targets);
        String time = Durations.text(fault.duration());
        if (fault.ofCall().isPresent()) {
            return fault.ofCall().get().description(names, time);
        }
        String lasts = " for " + time;
        int strength = fault.strength();
        boolean isOne = targets.size() == 1;
        String restart = (isOne ? ", and restarts " : ", and restart ") + time + " later";
        return switch (fault.kind()) {
            case KILL -> names + (isOne ? " is killed" : " are killed") + restart;
            case POWER_OFF -> names + (isOne ? " has" : " have") + " a power failure" + restart;
            case ROLLING_RESTART -> "rolling restart of " + names + " with SIGTERM, each down for " + time;
            case PAUSE -> names + " is paused" + lasts;
            case PARTITION -> "network partition between " + targets + " and " + others(targets, nodes) + lasts;
            case PARTITION_ONE_WAY -> "one-way network partition drops packets from " + targets + " to "
                    + others(targets, nodes) + lasts;
            case BRIDGE -> "network partition splits " + targets + " into two halves joined by one node" + lasts;
            case MAJORITIES_RING ->
                "network partition lets each of " + targets + " reach a different majority" + lasts;
            case SLOW_LINK -> slowLink(fault) + lasts;
            case HOLD -> "packets from " + names + " are held back" + lasts + ", then delivered";
            case LOSS -> strength + "% of packets are lost, and as many datagrams duplicated," + lasts;
            case REORDERING ->
                strength + "% of packets" + (targets.isEmpty() ? "" : " to " + names) + " are reordered" + lasts;
            case CORRUPTION -> strength + "% of packets are corrupted and dropped" + lasts;
            case BANDWIDTH -> "network bandwidth is limited to " + strength + " kB/s" + lasts;
            case CLOCK_JUMP -> "the clock of " + names + " jumps " + Durations.text(Math.abs(strength * 1_000_000L))
                    + (strength < 0 ? " back" : " ahead") + ", and is corrected " + time + " later";
            case DISK_STALL -> "the disk of " + names + " stalls" + lasts;
            case ERROR_REPLY -> errorReply(fault, names, fault.isTimed() ? lasts : "");
            case DISK_ERROR -> strength == FaultEvent.ONCE ? "one disk read, write or fsync on " + names + " fails"
                    : strength + "% of disk reads, writes and fsyncs on " + names + " fail" + lasts;
            case CUSTOM -> "custom fault " + fault.custom().orElseThrow() + " on " + names
                    + (fault.duration() == 0 ? "" : lasts);
            case RESET -> "all connections of " + names + " are reset";
            case RESET_ONE_WAY -> "all connections of " + names + " are reset, but only its peers are notified";
            case SILENT_CONNECTION -> "one connection of " + names + " goes silent for good";
            case SLOW_STATEMENT -> strength + "% of the statements on " + names + " stall" + lasts;
        };
    }

    private static String slowLink(FaultEvent fault) {
        String nodes = String.join(" to ", fault.targets());
        return fault.steady()
                .map(direction -> "packets " + (direction == FaultEvent.Direction.INBOUND ? "to " : "from ") + nodes
                        + " are delayed by " + Durations.text(fault.strength() * 1_000_000L))
                .orElse("packets from " + nodes + " get about " + fault.strength() + " ms of extra latency");
    }

    private static String others(List<String> targets, List<String> nodes) {
        List<String> others = nodes.stream().filter(node -> !targets.contains(node)).toList();
        return others.isEmpty() ? "the other nodes" : others.toString();
    }

    private static String errorReply(FaultEvent fault, String node, String lasts) {
        ErrorReply error = ErrorReply.numbered(fault.strength());
        String which = fault.isTimed() ? "each" : "one";
        return error.isHttp()
                ? which + " HTTP or gRPC call from or to " + node + " gets " + error.text()
                        + (error == ErrorReply.GATEWAY_TIMEOUT ? " after it has taken effect" : "") + lasts
                : node + " aborts " + which + " transaction with " + error.text() + lasts;
    }
}
