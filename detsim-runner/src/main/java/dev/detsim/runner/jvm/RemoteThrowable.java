package dev.detsim.runner.jvm;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.runner.sweep.FailureKind;
import org.jspecify.annotations.Nullable;

/** An exception from another JVM. It looks the same, but has a type that nobody can catch. */
public final class RemoteThrowable extends Throwable implements FailureKind.StandIn, StatedFailure.StandIn {
    private static final long serialVersionUID = 1L;

    private final String type;
    private final String text;
    private final @Nullable String originalMessage;
    private final FailureKind kind;

    RemoteThrowable(String type, String text, @Nullable String originalMessage, FailureKind kind) {
        super(text);
        this.type = type;
        this.text = text;
        this.originalMessage = originalMessage;
        this.kind = kind;
    }

    /** Returns the message of an exception from this JVM or another, without the class name. */
    public static @Nullable String messageOf(Throwable thrown) {
        return thrown instanceof RemoteThrowable remote ? remote.originalMessage : thrown.getMessage();
    }

    @Override
    public FailureKind kind() {
        return kind;
    }

    /** The name of its class there. */
    @Override
    public String type() {
        return type;
    }

    @Override
    public String toString() {
        return text;
    }
}
