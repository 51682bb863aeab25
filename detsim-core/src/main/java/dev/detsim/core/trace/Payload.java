package dev.detsim.core.trace;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The content of a {@link TraceEvent}. Code decides by type and components; {@link #text()} is for output only and may be reworded. */
public sealed interface Payload {
    /** Returns the event in words, without its node and thread. */
    String text();

    /** Text that no code interprets, such as a line that a node printed. */
    record Text(String text) implements Payload {
    }

    /** An event that nearly every run has, such as a server that starts to listen. A short report leaves it out. */
    record Routine(String text) implements Payload {
    }

    /** A connection is refused, reset or broken. */
    record ConnectionFailure(String reason, String peer) implements Payload {
        @Override
        public String text() {
            return "connection fails (" + reason + ") with " + peer;
        }
    }

    /** A thread runs for the first time. */
    record ThreadStarted() implements Payload {
        @Override
        public String text() {
            return "starts";
        }
    }

    /** A thread runs again after another thread has run. */
    record ThreadResumed(Location location) implements Payload {
        @Override
        public String text() {
            return location.after("resumes");
        }
    }

    /** A thread, a timer or a packet makes the thread {@code woken} runnable. That thread is named as in {@link TraceEvent#place}. */
    record Wakeup(String woken, Location location) implements Payload {
        @Override
        public String text() {
            return location.after("wakes " + woken);
        }
    }

    /** One of several tests starts, after another one has ended. */
    record NextTest() implements Payload {
        @Override
        public String text() {
            return "the next test starts";
        }
    }

    /** The run fails in the step of this thread, or just after it. */
    record Failing() implements Payload {
        @Override
        public String text() {
            return "fails";
        }
    }

    /** A thread is blocked or polling when the run fails. */
    record Stuck() implements Payload {
        @Override
        public String text() {
            return "is stuck";
        }
    }

    /**
     * A thread waits with unfinished work.
     *
     * @param operation the name of its operation in a workload; empty if it has none
     * @param awaited   what it waits for; empty if only its stack tells that
     * @param since     the virtual time at which it last ran, in nanoseconds
     */
    record Stalled(String operation, String awaited, long since, ThreadStack stack) implements Payload {
        @Override
        public String text() {
            return "waits" + (awaited.isEmpty() ? "" : " for " + awaited)
                    + stack.action().map(call -> call.replaceFirst("^call", " in")).orElse("");
        }
    }

    /**
     * A restarted process looks at a file or directory that it has not written itself.
     *
     * @param state     what it finds, such as {@code is missing} or {@code has 3 bytes}
     * @param isContent whether it reads or lists the path, and does not only open it or ask for its attributes
     * @param realPath  the path with its symbolic links resolved
     */
    record RecoveryRead(String path, String state, boolean isContent, ThreadStack stack,
            String realPath) implements Payload {
        @Override
        public String text() {
            return (isContent ? "reads " : "looks for ") + path + ", which " + state;
        }
    }

    /** A thread creates an exception. The program may throw it, pass it to a future, or never use it. */
    record Thrown(String exception, Location location) implements Payload {
        @Override
        public String text() {
            return location.after("creates " + exception);
        }
    }

    /** An injected delay of one thread, or of all threads of its process. The duration is 0 if other threads determine it. */
    record Delay(long nanos, boolean wholeProcess, Location location) implements Payload {
        @Override
        public String text() {
            return location.after((wholeProcess ? "is delayed with its whole process" : "is delayed")
                    + (nanos == 0 ? "" : " for " + Durations.text(nanos)));
        }
    }

    /** A thread is preempted until the thread named {@code by} has run. */
    record Preemption(String by, Location location) implements Payload {
        @Override
        public String text() {
            return location.after("is preempted by " + by);
        }
    }

    /** A network call gave up waiting for {@code awaited}. */
    record Timeout(String awaited, Location location) implements Payload {
        @Override
        public String text() {
            return location.after("times out waiting for " + awaited);
        }
    }

    /** The process of a node has started, ended, been paused or resumed. */
    record ProcessChange(Transition transition, String text) implements Payload {
        /** The change of state. */
        public enum Transition {
            /** A new process runs. */
            STARTED,
            /** The process has ended by itself, or after a request to stop. */
            ENDED,
            /** The process was killed, or its machine lost power. */
            CRASHED,
            /** The process is frozen. */
            PAUSED,
            /** The process runs again. */
            RESUMED,
            /** The state is unchanged: for example, the node's clock was set. */
            NONE
        }
    }

    /**
     * A fault that lasts for some time begins or ends.
     *
     * @param fault the description of the fault, which is the same at its beginning and at its end
     * @param cut   the nodes that it separates, if it is a network partition
     */
    record FaultChange(String fault, boolean begins, Optional<Cut> cut) implements Payload {
        /** Two groups of nodes that cannot talk to each other. If {@code other} is empty, {@code one} can talk to no node. */
        public record Cut(List<String> one, List<String> other) {
        }

        @Override
        public String text() {
            return fault + (begins ? " begins" : " ends");
        }
    }

    /**
     * A packet is sent.
     *
     * @param length  the number of data bytes
     * @param content the protocol messages in the packet, such as an HTTP request line; empty if none were recognized
     */
    record Packet(int length, Address source, Address target, boolean lost, String content) implements Payload {
        /** An IP address and a port. */
        public record Address(String ip, int port) {
            @Override
            public String toString() {
                return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port;
            }
        }

        @Override
        public String text() {
            return describe(size() + " from " + source + " to " + target);
        }

        /** Returns a shorter text, which names the receiving node instead of both addresses. */
        public String text(String node) {
            return "to " + node + ":" + target.port + ", " + describe(size() + " from port " + source.port);
        }

        private String size() {
            return length + (length == 1 ? " byte" : " bytes");
        }

        private String describe(String route) {
            return (content.isEmpty() ? route : content + ", " + route) + (lost ? ", lost" : "");
        }
    }

    /** Bytes that belong to no recognized protocol message arrive from the node {@code peer}. */
    record Arrival(long length, String peer) implements Payload {
        @Override
        public String text() {
            return "receives " + length + (length == 1 ? " byte" : " bytes") + " from " + peer;
        }
    }

    /** A packet does not reach the node {@code peer}. */
    record PacketLoss(String peer) implements Payload {
        @Override
        public String text() {
            return "a packet to " + peer + " is lost";
        }
    }

    /**
     * A node sends or receives a message of an application protocol.
     *
     * @param summary the message in one line, such as {@code GET /orders HTTP/1.1}
     * @param peer    the node at the other end
     */
    record Message(boolean isSent, String summary, String peer) implements Payload {
        @Override
        public String text() {
            return isSent ? "sends " + summary + " to " + peer : "receives " + summary + " from " + peer;
        }
    }

    /** A line of the project's own code sends a value that the failure names to the node {@code peer}. */
    record ValueSent(String value, String peer, StackTraceElement frame) implements Payload {
        @Override
        public String text() {
            return "sends \"" + value + "\" to " + peer + " at " + Location.brief(frame);
        }
    }

    /** An event of a type that an {@link dev.detsim.Integration} defines. A highlighted event probably explains a failure. */
    record Custom(String type, String text, boolean isHighlighted) implements Payload {
    }

    /** An event of the operation with this number in the history of a workload. */
    record ClientOperation(int number, String client, Stage stage, String description) implements Payload {
        /** What has happened to the operation. The constants are those of {@code WorldAccess.Phase}. */
        public enum Stage {
            INVOKED, OK, FAILED, UNKNOWN, ANOMALY
        }
        @Override
        public String text() {
            return switch (stage) {
                case INVOKED -> "invokes " + description;
                case OK, FAILED, UNKNOWN -> description;
                case ANOMALY -> "finds the anomaly [" + description + "] at event " + number + " of the history";
            };
        }
    }

    /** The effect of a power failure on a disk, the greatest loss first. */
    record DataLoss(List<LostChange> files) implements Payload {
        /** A change that a file or directory has lost. The description is a sentence whose subject is the absolute path. */
        public record LostChange(String path, String description) {
        }

        @Override
        public String text() {
            return files.isEmpty() ? "lost no disk writes in the power failure"
                    : files.stream().map(file -> file.path + " " + file.description)
                            .collect(Collectors.joining("\n", "lost data in the power failure:\n", ""));
        }
    }

    /**
     * A file system call.
     *
     * @param paths the absolute paths that it concerns, without symbolic links in their directories; empty unless the run is recorded
     */
    record DiskCall(Effect effect, String text, List<String> paths) implements Payload {
        /** Creates a call without paths. */
        public DiskCall(Effect effect, String text) {
            this(effect, text, List.of());
        }

        /** What the call does to the disk. */
        public enum Effect {
            /** It creates or removes a directory. */
            DIRECTORY,
            /** It creates, writes, truncates or deletes a file. */
            FILE,
            /** It moves the first path to the second. */
            RENAME,
            /** It fsyncs, locks or unlocks a file, or sets its attributes. */
            OTHER,
            /** It releases the locks of a process that has ended. */
            CLEANUP,
            /** It fails with an injected error. */
            ERROR;

            /** Returns whether a path has other content after such a call. */
            public boolean changesContent() {
                return this == DIRECTORY || this == FILE || this == RENAME;
            }
        }
    }

    /**
     * A read or write of shared state.
     *
     * @param variable the field or object, such as {@code Account#1.balance}
     * @param source   the variable from which the thread got the accessed object, if that is known
     * @param action   the access with its value, such as {@code reads Account#1.balance = 0}
     * @param frame    the line that made the access
     * @param name     the variable as the action calls it; for a collection, that is the field that holds it
     * @param objects  the names of the objects that it stored or returned, such as {@code Lease#2}
     * @param isOpaque whether it is a call of which only the object is known, and not the variables that it uses
     * @param call     empty if it reads or writes a field or an array element
     */
    record Access(boolean isWrite, String variable, Optional<String> source, String action,
            StackTraceElement frame, String name, List<String> objects, boolean isOpaque,
            Optional<Call> call) implements Payload {
        /** A method call, with its values as text. The result is empty if the method has not returned yet, is void, or returns its receiver. */
        public record Call(String method, List<String> arguments, Optional<String> result) {
        }

        @Override
        public String text() {
            return action + " at " + Location.brief(frame);
        }
    }
}
