package dev.detsim.core.effect;

import java.util.function.Consumer;

/** Finds the side effects on one TCP connection. Bytes can be split anywhere. A decoder that cannot continue throws a runtime exception. */
public interface EffectDecoder {
    /** Consumes bytes of the client. {@code effects} takes the effects of their requests, once the server has committed them. */
    void fromClient(byte[] bytes, Consumer<SideEffect> effects);

    /** Consumes bytes that the server has written, even if the client never gets them. */
    void fromServer(byte[] bytes);
}
