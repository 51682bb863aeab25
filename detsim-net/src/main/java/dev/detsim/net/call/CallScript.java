package dev.detsim.net.call;

import dev.detsim.Call;
import dev.detsim.Calls;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.net.protocol.CallState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The holds of one world, and the calls that they may select. It is off until the test first asks for {@link Calls}, so that other tests
 * decode and keep nothing for it. Then it works in the same way whether or not the run is recorded.
 */
public final class CallScript {
    final DriverContext context;
    /** Sets the network's timer, after deliveries that no socket call has caused. */
    private final Runnable armTimer;
    /** The holds that still select messages, the oldest first. */
    private final List<ScriptedHold> open = new ArrayList<>();
    /** The holds that have not ended, or have neither had a message nor failed for that. */
    private final List<ScriptedHold> unsettled = new ArrayList<>();
    /** The lanes with deliveries, in the order in which they began to wait. */
    private final List<Lane> waiting = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final Set<String> hints = new LinkedHashSet<>();
    private boolean isOn;

    /** Creates a script that is off. */
    public CallScript(DriverContext context, Runnable armTimer) {
        this.context = context;
        this.armTimer = armTimer;
    }

    /** Turns the script on, and selects all calls, or those of one method. */
    public Calls select(@Nullable String method) {
        isOn = true;
        return SelectedCalls.of(this, method);
    }

    /** Returns whether the test has asked for calls. */
    public boolean isOn() {
        return isOn;
    }

    /** Passes a message that needs no order, such as that of a mailbox. {@code delivery} runs unless the message is dropped. */
    public void pass(CallState call, boolean isReply, Object message, Runnable delivery) {
        var lane = new Lane(this);
        var passage = new Passage(call, isReply, lane::clear);
        complete(passage, message);
        lane.add(passage, 0, delivery);
    }

    /** Adds a complete message to its call, and offers it to the holds. A call that ends without a reply has no value. */
    void complete(Passage passage, @Nullable Object value) {
        if (!passage.call.hasMessages()) {
            calls.add(passage.call);
        }
        if (value != null) {
            passage.call.add(passage.isReply, value);
        }
        passage.isComplete = true;
        for (ScriptedHold hold : List.copyOf(open)) {
            if (hold.take(passage)) {
                break;
            }
        }
    }

    /** Returns whether a message has to wait. */
    boolean keeps(@Nullable Passage passage) {
        return passage != null && (passage.isHeld
                || (!passage.isComplete && open.stream().anyMatch(hold -> hold.maySelect(passage))));
    }

    void add(ScriptedHold hold) {
        open.add(hold);
        unsettled.add(hold);
    }

    /** Notes that a hold selects no further messages, and lets everything proceed that need not wait any more. */
    void close(ScriptedHold hold) {
        open.remove(hold);
        unsettled.removeIf(ScriptedHold::isSettled);
        waiting.removeIf(Lane::resume);
        armTimer.run();
    }

    void resumeLater(Lane lane) {
        waiting.add(lane);
    }

    /** Ends all holds. */
    public void heal() {
        List.copyOf(unsettled).forEach(ScriptedHold::close);
    }

    /** Throws an {@link AssertionError} if a hold has never had a message. */
    public void verify() {
        List.copyOf(unsettled).forEach(ScriptedHold::verify);
    }

    /** Returns all calls since the script was turned on. */
    List<Call> calls() {
        return List.copyOf(calls);
    }

    int callCount() {
        return calls.size();
    }

    /** Adds a sentence that may explain why a hold has had no message. */
    void hint(String sentence) {
        hints.add(sentence);
    }

    List<String> hints() {
        return List.copyOf(hints);
    }
}
