package dev.detsim.net.model.tcp;

import dev.detsim.net.protocol.Conversation;
import dev.detsim.net.protocol.EffectProtocols;
import dev.detsim.net.protocol.Protocol.Side;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports the protocol messages of a {@link Flow} as events, and their side effects. It does nothing unless the run records either. */
final class Messages {
    private final Flow flow;
    private Conversation.@Nullable Direction direction;
    private EffectProtocols.@Nullable Connection effects;

    Messages(Flow flow) {
        this.flow = flow;
    }

    /** Starts to decode a new connection. */
    static void decode(Flow fromClient, Flow fromServer) {
        fromClient.messages.effects = fromClient.network.tap().effectsOf(fromClient.to.host);
        fromServer.messages.effects = fromClient.messages.effects;
        fromServer.side = Side.SERVER;
        Conversation conversation = fromClient.network.tap().newConversation();
        if (conversation != null) {
            fromClient.messages.direction = conversation.from(Side.CLIENT);
            fromServer.messages.direction = conversation.from(Side.SERVER);
        }
    }

    /** Reports the messages in bytes that the sender writes at {@code position} of the flow. */
    void written(long position, byte[] bytes, int offset, int length) {
        if (effects != null && length > 0) {
            effects.write(flow.side, bytes, offset, length);
        }
        if (direction != null) {
            direction.write(bytes, offset, length);
            direction.located(position, position + length).forEach(message -> note(message, position + length, true));
        }
    }

    /** Returns one line for the messages in a segment; it is empty if there are none. */
    String inSegment(long begin, long end) {
        return direction == null ? "" : String.join("; ", direction.withBodies(begin, end));
    }

    /** Reports the messages that have arrived before position {@code end}, and returns whether there were any. */
    boolean delivered(long end) {
        if (direction == null) {
            return false;
        }
        List<Conversation.Located> messages = direction.deliver(end);
        for (int i = 0; i < messages.size(); i++) {
            note(messages.get(i), i + 1 < messages.size() ? messages.get(i).position() + 1 : end, false);
        }
        return !messages.isEmpty();
    }

    private void note(Conversation.Located message, long end, boolean isSent) {
        flow.network.tap().transfers(flow.from.id, message.position(), end, !isSent);
        (isSent ? flow.there : flow.back).noteMessage(isSent, message.summary());
        flow.network.tap().transferEnds();
    }
}
