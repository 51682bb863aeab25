package dev.detsim.runner.jvm;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.runner.sweep.FailureKind;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opentest4j.MultipleFailuresError;

/** An exception from another JVM. It looks the same, but has a type that nobody can catch. */
public final class RemoteThrowable extends Throwable implements FailureKind.StandIn, StatedFailure.StandIn {
    private static final long serialVersionUID = 1L;

    private final String type;
    private final String text;
    private final @Nullable String originalMessage;
    private final FailureKind kind;
    private Throwable[] collected = {};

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

    /** Returns the failures that a {@link MultipleFailuresError} from this JVM or another holds, but does not suppress. */
    public static List<Throwable> collectedBy(Throwable thrown) {
        if (thrown instanceof MultipleFailuresError several) {
            var suppressed = new HashSet<>(List.of(thrown.getSuppressed()));
            return several.getFailures().stream().filter(failure -> !suppressed.contains(failure)).toList();
        }
        return thrown instanceof RemoteThrowable remote ? List.of(remote.collected) : List.of();
    }

    void setCollected(Throwable[] failures) {
        collected = failures.clone();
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
