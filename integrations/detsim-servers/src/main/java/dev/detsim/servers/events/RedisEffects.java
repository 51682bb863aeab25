package dev.detsim.servers.events;

import dev.detsim.core.effect.SideEffect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/** Reports the effects of one Redis client's commands, each to the call that has sent it. */
final class RedisEffects {
    private final Queue<Sent> unanswered = new ArrayDeque<>();
    /** The commands of the open transaction. */
    private final List<Sent> queued = new ArrayList<>();

    private record Sent(RespValue command, Consumer<SideEffect> effects) {
        void ran(RespValue reply) {
            new RedisCall(command, reply).effects().forEach(effects);
        }
    }

    void submitted(RespValue command, Consumer<SideEffect> effects) {
        unanswered.add(new Sent(command, effects));
    }

    /** Takes the reply to the oldest command. */
    void answered(RespValue reply) {
        Sent sent = unanswered.remove();
        if (sent.command.word(0).matches("EXEC|DISCARD|RESET")) {
            // Only a transaction that has run has a list of replies.
            for (int i = 0; i < Math.min(queued.size(), reply.items().size()); i++) {
                queued.get(i).ran(reply.items().get(i));
            }
            queued.clear();
        } else if (reply.type() == '+' && reply.text().equals("QUEUED")) {
            queued.add(sent);
        } else {
            sent.ran(reply);
        }
    }
}
