package dev.detsim.net.model.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Packets wait until they are released. */
public final class Hold implements Rule {
    final List<Held> waiting = new ArrayList<>();
    private final long since;

    /** A packet that waits. The numbers give the order in which the packets would have arrived. */
    record Held(long number, Journey packet, LongConsumer arrival) {
    }

    /** Holds the packets that are due at the time {@code since} or later. */
    public Hold(long since) {
        this.since = since;
    }

    @Override
    public String name() {
        return "hold";
    }

    @Override
    public @Nullable Hold holder(Journey packet, long due) {
        return due >= since ? this : null;
    }
}
