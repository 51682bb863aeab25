package dev.detsim.core.effect;

import java.util.Optional;

/** A protocol whose side effects detsim understands. A service loader creates one instance for each run. It works in real mode. */
public interface EffectProtocol {
    /** Returns a decoder if a connection that begins with these bytes has this protocol. Either array may be empty. */
    Optional<EffectDecoder> detect(byte[] fromClient, byte[] fromServer);
}
