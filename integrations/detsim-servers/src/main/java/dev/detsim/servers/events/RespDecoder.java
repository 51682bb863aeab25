package dev.detsim.servers.events;

import dev.detsim.core.secret.Secrets;
import dev.detsim.servers.common.Event;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Pairs the commands of a Redis client with their replies. */
final class RespDecoder implements SessionDecoder {
    /** Heartbeats and connection set-up. They are shown only if they fail. */
    private static final Pattern ROUTINE =
            Pattern.compile("(PING|INFO|HELLO|AUTH|REPLCONF|READONLY|ROLE) .*|CLIENT SET.*"
                    + "|CLUSTER (NODES|SLOTS|SHARDS)|SENTINEL (?!FAILOVER|SET|MONITOR|REMOVE).*|\\w+ __SENTINEL__:HELLO");

    private final Observer observer;
    private final RespReader requests = new RespReader(this::onCommand);
    private final RespReader replies = new RespReader(this::onReply);
    private final Deque<Command> pending = new ArrayDeque<>();
    private boolean isSubscribed;

    private record Command(RespValue value) {
        @Override
        public String toString() {
            return value.maskedWords();
        }
    }

    RespDecoder(Observer observer) {
        this.observer = observer;
    }

    @Override
    public void fromClient(byte[] bytes) {
        requests.add(bytes);
    }

    private void onCommand(RespValue command) {
        if (start(command).matches("(P?SYNC|MONITOR) .*|CLIENT REPLY")) {
            throw new UnsupportedOperationException("it is a stream after " + command.word(0));
        }
        pending.add(new Command(command));
        observer.submitted(command);
        observer.message(pending.getLast().toString());
    }

    @Override
    public void fromServer(byte[] bytes) {
        replies.add(bytes);
    }

    /** The last word of a command such as {@code GET api_key} names its reply. */
    private static String shown(RespValue reply, @Nullable Command command) {
        var words = command == null ? List.<RespValue>of() : command.value.items();
        return reply.type() == '$' && !words.isEmpty()
                && Secrets.isSecret(words.get(words.size() - 1).text(), reply.text())
                        ? Secrets.MASK : reply.toString();
    }

    /** A subscription has one reply for each channel. Only the first counts as its answer. */
    private void onReply(RespValue reply) {
        Command command = pending.peekFirst();
        observer.message(shown(reply, command));
        boolean isSubscription = reply.word(0).matches("[PS]?(UN)?SUBSCRIBE");
        boolean confirms = isSubscription && command != null && start(reply).startsWith(start(command.value));
        boolean isPushed =
                reply.type() == '>' || isSubscribed && (isSubscription || reply.word(0).matches("[PS]?MESSAGE"));
        if (isSubscription && (confirms || isPushed) && reply.type() == '*') {
            isSubscribed = !reply.word(2).equals("0");
        }
        if (command != null && (confirms || !isPushed)) {
            pending.removeFirst();
            observer.answered(reply);
            // Clients expect an error for SETINFO from a server before version 7.2.
            boolean hasFailed = reply.type() == '-' && !command.value.word(1).equals("SETINFO");
            if (hasFailed || !ROUTINE.matcher(start(command.value)).matches()) {
                observer.event(new Event("command", command + " -> " + shown(reply, command)));
            }
        } else if (!isSubscription && !ROUTINE.matcher(start(reply)).matches()) {
            observer.event(new Event("message", "receives " + reply));
        }
    }

    private static String start(RespValue value) {
        return value.word(0) + " " + value.word(1);
    }

    @Override
    public Optional<?> unanswered() {
        return Optional.ofNullable(pending.peekFirst());
    }
}
