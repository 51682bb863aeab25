package dev.detsim.runner.jvm.launch;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamException;
import java.io.OutputStream;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A message between a {@link RemoteHost} and its {@link HostServer}. Each request except {@link Cancel} and {@link Reply} gets one {@link Done}. */
public sealed interface HostMessage extends Serializable {
    /**
     * The first message of a build to a daemon. An outdated daemon answers with its reason as a failure, and ends.
     *
     * @param pid      the process ID of the test JVM
     * @param umask    the umask of the test JVM
     * @param noteFile the file in which the daemon explains why it cannot serve a build after this one
     */
    record Hello(DaemonKey key, Map<String, String> properties, Map<String, String> environment,
            long pid, int umask, String noteFile) implements HostMessage {
    }

    /** Starts a test run. One that is open continues when this one has ended. */
    record Open(String hostClass, Map<String, String> parameters,
            Map<String, String> properties) implements HostMessage {
    }

    /** Asks for {@link TestHost#cases}. */
    record ListCases(String test) implements HostMessage {
    }

    /** Asks for {@link TestHost#prepare}. */
    record Prepare(TestHost.Case test) implements HostMessage {
    }

    /** Asks for {@link TestHost#timeAhead}. */
    record TimeAhead(TestHost.Case test) implements HostMessage {
    }

    /** Asks for {@link TestHost#run}. */
    record Run(TestHost.Case test) implements HostMessage {
    }

    /** Asks for {@link TestHost#exchange}. From the host, it asks the client, which sends a {@link Reply}. */
    @SuppressWarnings("ArrayRecordComponent")
    record Exchange(byte[] payload) implements HostMessage {
    }

    /** The client's answer to an {@link Exchange}. */
    @SuppressWarnings("ArrayRecordComponent")
    record Reply(byte[] payload) implements HostMessage {
    }

    /** Cancels the sweep that is running. */
    record Cancel() implements HostMessage {
    }

    /** Ends the test run. */
    record Close() implements HostMessage {
    }

    /** Text that the host has printed to its standard output or error. */
    record Output(boolean isError, String text) implements HostMessage {
    }

    /** The answer to a request. */
    @SuppressWarnings("ArrayRecordComponent")
    record Done(List<TestHost.Case> cases, List<String> incomplete, Duration timeAhead, byte[] payload,
            @Nullable RelayedThrowable failure) implements HostMessage {
        Done(List<TestHost.Case> cases, List<String> incomplete, @Nullable RelayedThrowable failure) {
            this(cases, incomplete, Duration.ZERO, new byte[0], failure);
        }
    }

    /** Writes this message as a stream of its own, so that the stream keeps no reference to earlier messages. */
    default void writeTo(OutputStream out) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var objects = new ObjectOutputStream(bytes)) {
            objects.writeObject(this);
        }
        synchronized (out) {
            bytes.writeTo(out);
            out.flush();
        }
    }

    /** Returns the next message; empty if the other side has closed the stream or died. */
    static Optional<HostMessage> readFrom(InputStream in) {
        try {
            var objects = new ObjectInputStream(in);
            // The project's jdk.serialFilter is meant for its own streams. Only detsim's other JVM writes to this one.
            objects.setObjectInputFilter(read -> ObjectInputFilter.Status.ALLOWED);
            return Optional.of((HostMessage) objects.readObject());
        } catch (ObjectStreamException | ClassNotFoundException e) {
            throw new IllegalStateException(
                    "cannot read a message from detsim's other JVM [%s]: if the JVM has a jdk.serialFilterFactory, let it keep the filter that a stream sets for itself"
                            .formatted(e),
                    e);
        } catch (IOException closed) {
            return Optional.empty();
        }
    }
}
