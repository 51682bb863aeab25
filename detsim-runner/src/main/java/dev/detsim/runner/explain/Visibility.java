package dev.detsim.runner.explain;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.ClientOperation.Stage;
import dev.detsim.core.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells which events of a history mean something to a reader. The others only connect them. */
final class Visibility {
    /** ASCII art, a rule or a logger's notice, as frameworks print when they start. */
    private static final Pattern BANNER = Pattern.compile("^[^\\p{L}\\p{N}]*$|^\\s*:: .* ::|^SLF4J|^log4j:WARN");

    private final Set<String> shared = new HashSet<>();
    private final Set<Integer> firstStarts = new HashSet<>();
    private final List<TraceEvent> events;
    private final boolean hasRecovery;
    /** The pairs of nodes whose messages are decoded, so that counts of their bytes add nothing. */
    private final Set<List<String>> decoded = new HashSet<>();

    Visibility(List<TraceEvent> events) {
        this.events = events;
        hasRecovery = events.stream().anyMatch(event -> event.payload() instanceof Payload.RecoveryRead);
        var users = new HashMap<String, String>();
        var contended = new HashSet<String>();
        var started = new HashSet<String>();
        for (int index = 0; index < events.size(); index++) {
            var event = events.get(index);
            if (event.payload() instanceof Payload.Access access) {
                if (!users.computeIfAbsent(access.variable(), _ -> event.place()).equals(event.place())) {
                    contended.add(access.variable());
                }
                if (access.isWrite() && !isInitializer(access.frame())) {
                    shared.add(access.variable());
                }
            } else if (event.payload() instanceof Payload.Message message) {
                decoded.add(List.of(event.node(), message.peer()));
            } else if (event.payload() instanceof Payload.ProcessChange change
                    && change.transition() == Payload.ProcessChange.Transition.STARTED && started.add(event.node())) {
                firstStarts.add(index);
            }
        }
        shared.retainAll(contended);
    }

    /** An access counts if its variable changes after construction, and several threads use it. */
    boolean isVisible(int index) {
        var event = events.get(index);
        return switch (event.payload()) {
            case Payload.Access access -> shared.contains(access.variable()) && !returnsAtOnce(index, access);
            case Payload.Thrown thrown ->
                thrown.location().frame().filter(frame -> frame.getMethodName().contains("clinit")).isEmpty();
            case Payload.Wakeup wakeup ->
                wakeup.location().frame().isPresent() && wakeup.location().caller().isEmpty()
                        && wakeup.location().jdkCall().filter(call -> call.endsWith(".unlock")).isEmpty();
            case Payload.ClientOperation operation -> operation.stage() != Stage.ANOMALY;
            case Payload.DiskCall call -> (hasRecovery || call.effect() != Payload.DiskCall.Effect.DIRECTORY)
                    && call.effect() != Payload.DiskCall.Effect.CLEANUP;
            case Payload.Routine _, Payload.Packet _, Payload.Failing _, Payload.Stuck _, Payload.Stalled _, Payload.RecoveryRead _ ->
                false;
            case Payload.Arrival arrival -> !decoded.contains(List.of(event.node(), arrival.peer()));
            case Payload.Text text when event.kind() == Kind.OUTPUT ->
                !BANNER.matcher(text.text().lines().findFirst().orElse("")).find();
            default -> event.kind() != Kind.STEP && !firstStarts.contains(index);
        };
    }

    /** Returns whether an event is the start of a call whose return is recorded in the same step. */
    private boolean returnsAtOnce(int index, Payload.Access start) {
        return start.call().filter(call -> call.result().isEmpty()).isPresent() && events
                .subList(index + 1, events.size()).stream()
                .takeWhile(later -> later.step() == events.get(index).step())
                .anyMatch(later -> later.payload() instanceof Payload.Access access
                        && access.name().equals(start.name())
                        && access.call().filter(call -> isReturnOf(start.call().orElseThrow(), call)).isPresent());
    }

    private static boolean isReturnOf(Payload.Access.Call start, Payload.Access.Call end) {
        return end.result().isPresent() && end.method().equals(start.method())
                && end.arguments().equals(start.arguments());
    }

    static boolean isInitializer(StackTraceElement frame) {
        return frame.getMethodName().endsWith("init>") || frame.getMethodName().equals("$clinit");
    }
}
