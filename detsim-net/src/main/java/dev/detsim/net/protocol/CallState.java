package dev.detsim.net.protocol;

import dev.detsim.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call of any protocol, to which its decoder or its mailbox adds the messages. */
public final class CallState implements Call {
    private final Route route;
    private final String method;
    private final Optional<Duration> deadline;
    private final List<Message> requests = new ArrayList<>();
    private final List<Message> replies = new ArrayList<>();
    private @Nullable String status;

    /** The nodes at the two ends of a call. */
    public record Route(String caller, String target) {
        Route reversed() {
            return new Route(target, caller);
        }
    }

    /** Creates a call without messages. */
    public CallState(Route route, String method, Optional<Duration> deadline) {
        this.route = route;
        this.method = method;
        this.deadline = deadline;
    }

    /** Adds a request or a reply. */
    public void add(boolean isReply, Object value) {
        (isReply ? replies : requests).add(new Message(value));
    }

    /** Returns whether a request or a reply has been added. */
    public boolean hasMessages() {
        return !requests.isEmpty() || !replies.isEmpty();
    }

    /** Sets the status, unless the call has one. */
    public void end(String result) {
        status = status == null ? result : status;
    }

    @Override
    public String caller() {
        return route.caller;
    }

    @Override
    public String target() {
        return route.target;
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public Optional<Duration> deadline() {
        return deadline;
    }

    @Override
    public List<Message> requests() {
        return List.copyOf(requests);
    }

    @Override
    public List<Message> replies() {
        return List.copyOf(replies);
    }

    @Override
    public Optional<String> status() {
        return Optional.ofNullable(status);
    }

    @Override
    public Message request() {
        return latest(requests, "request", "requests()");
    }

    @Override
    public Message reply() {
        return latest(replies, "reply", "replies()");
    }

    private Message latest(List<Message> messages, String noun, String list) {
        if (messages.isEmpty()) {
            throw new IllegalStateException(
                    "the call [" + this + "] has no " + noun + ": expected at least one; check " + list + " first");
        }
        return messages.getLast();
    }

    @Override
    public String toString() {
        return method + " from " + route.caller + " to " + route.target;
    }
}
