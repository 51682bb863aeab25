package dev.detsim.runner.output.viewer;

import dev.detsim.core.trace.Payload.Delay;
import dev.detsim.core.trace.Payload.FaultChange;
import dev.detsim.core.trace.Payload.ProcessChange;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.output.viewer.Span.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds out from the events of a run when nodes were down, paused or cut off, and when faults were in force. */
final class Spans {
    private final List<Span> over = new ArrayList<>();
    private final List<Span> open = new ArrayList<>();
    private final CutOffs cutOffs = new CutOffs();
    private final List<HeldUp> heldUp = new ArrayList<>();
    private final Set<String> started = new TreeSet<>();
    private int count;

    /** A process that is held up, until a time and not until an event. */
    private record HeldUp(Span span, long end) {
    }

    /** Takes the next event. */
    void add(TraceEvent e) {
        release(held -> held.end <= e.nanos());
        switch (e.payload()) {
            case ProcessChange change -> process(e.node(), change);
            case FaultChange change -> fault(e.step(), change);
            case Delay delay when delay.wholeProcess() ->
                heldUp.add(new HeldUp(new Span(State.PAUSED, e.node(), count, 0, "injected delay"), e.reach().end()));
            default -> {
                // Nothing else lasts.
            }
        }
        count++;
    }

    private void release(Predicate<HeldUp> which) {
        if (!heldUp.isEmpty()) {
            heldUp.stream().filter(which).forEach(held -> over.add(held.span.until(count)));
            heldUp.removeIf(which);
        }
    }

    private void process(String node, ProcessChange change) {
        switch (change.transition()) {
            case ENDED, CRASHED -> {
                release(held -> held.span.node().equals(node));
                endAll(State.PAUSED, node);
                endAll(State.DOWN, node);
                begin(State.DOWN, node, change.text());
            }
            case PAUSED -> begin(State.PAUSED, node, change.text());
            case RESUMED -> endAll(State.PAUSED, node);
            case STARTED -> start(node);
            case NONE -> {
                // The process keeps its state.
            }
        }
    }

    private void start(String node) {
        if (started.add(node)) {
            over.add(new Span(State.DOWN, node, 0, count, "not started"));
        }
        endAll(State.DOWN, node);
    }

    private void endAll(State state, String node) {
        open.stream().filter(span -> span.state() == state && span.node().equals(node)).toList().forEach(this::end);
    }

    private void fault(long step, FaultChange change) {
        if (change.begins()) {
            begin(State.FAULT, "", change.fault());
        } else {
            end(State.FAULT, "", change.fault());
        }
        change.cut().ifPresent(cut -> cutOffs.add(count, step, cut, change.begins()));
    }

    private void begin(State state, String node, String words) {
        open.add(new Span(state, node, count, 0, words));
    }

    private void end(State state, String node, String words) {
        open.stream().filter(span -> span.equals(new Span(state, node, span.from(), 0, words))).findFirst()
                .ifPresent(this::end);
    }

    private void end(Span span) {
        open.remove(span);
        over.add(span.until(count));
    }

    /** All of them, when there are no more events; {@code nodes} are those that have processes. */
    List<Span> all(List<String> nodes) {
        release(_ -> true);
        List.copyOf(open).forEach(this::end);
        nodes.stream().filter(node -> !started.contains(node))
                .forEach(node -> over.add(new Span(State.DOWN, node, 0, count, "not started")));
        over.addAll(cutOffs.all(count));
        return over;
    }
}
