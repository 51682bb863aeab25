package dev.detsim.core.world.handling;

import dev.detsim.core.trace.Location;
import dev.detsim.core.vm.SimThread;
import java.io.File;
import java.io.FileDescriptor;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Something that the main code has opened, started or acquired, and has to give back. */
final class Resource {
    final Kind kind;
    final String what;
    final SimThread thread;
    final OwnStack stack;
    /** The number of calls that the tests had made before it. */
    final long sequence;
    /** What the program refers to it by: a descriptor or its number, a path, a thread, or the handle of a connection. */
    Object name;

    /** The kinds that are counted separately. */
    enum Kind {
        FILE, DIRECTORY, SOCKET, LIBRARY_SOCKET, CONNECTION, THREAD, TEMPORARY_FILE, LOCK, PERMIT;

        /** Returns whether it is acquired and released, so that reaching it is no excuse for keeping it. */
        boolean isHold() {
            return this == LOCK || this == PERMIT;
        }

        boolean isSocket() {
            return this == SOCKET || this == LIBRARY_SOCKET;
        }

        /** Returns whether programs often keep such a resource on purpose, so that only its place tells whether it should be gone. */
        boolean isOftenKept() {
            return this == THREAD || this == TEMPORARY_FILE;
        }
    }

    Resource(Kind kind, String what, Object name, SimThread thread, OwnStack stack, long sequence) {
        this.kind = kind;
        this.what = what;
        this.name = name;
        this.thread = thread;
        this.stack = stack;
        this.sequence = sequence;
    }

    /** Returns a text that is equal for the resources of one method. Saved plans depend on it. */
    String key() {
        return switch (kind) {
            case FILE, DIRECTORY, SOCKET -> "open ";
            case CONNECTION -> "connect ";
            case LIBRARY_SOCKET, THREAD, TEMPORARY_FILE, LOCK, PERMIT -> kind + " ";
        } + Location.method(stack.place());
    }

    boolean isOpen() {
        return thread.process.alive() && switch (name) {
            case JdbcConnections.Handle handle -> handle.state != JdbcConnections.State.CLOSED;
            case SimThread started -> started.linked && started.hasRun();
            default -> true;
        };
    }

    boolean isInTransaction() {
        return name instanceof JdbcConnections.Handle handle && handle.state == JdbcConnections.State.IN_TRANSACTION;
    }

    /** Returns what it is, for a report. */
    String text() {
        return switch (name) {
            case JdbcConnections.Handle _ when isInTransaction() -> what + " of a transaction";
            case SimThread started -> what + " [" + started.name() + "]";
            default -> what;
        };
    }

    /** Returns the types of the objects that can {@linkplain #isBehind stand for} it. */
    Stream<Class<?>> types() {
        return Stream.concat(Stream.of(DirectoryStream.class).filter(_ -> kind == Kind.DIRECTORY), switch (name) {
            case JdbcConnections.Handle _ -> Stream.of(Connection.class);
            case SimThread _ -> Stream.of(Thread.class);
            case Integer _ -> Stream.of(FileDescriptor.class);
            case String _ -> Stream.of(File.class, Path.class);
            default -> Stream.of(name.getClass());
        });
    }

    /** Returns whether one of the program's objects stands for it. A directory stream does not show its descriptor, so any counts. */
    @SuppressWarnings("ReferenceEquality")
    boolean isBehind(Object object) {
        return kind == Kind.DIRECTORY && object instanceof DirectoryStream || switch (name) {
            case JdbcConnections.Handle handle -> handle.connection == object;
            case SimThread started -> started.visible() == object;
            case Integer number -> object instanceof FileDescriptor own && DetsimHeapWalk.numberOf(own) == number;
            case String path -> (object instanceof File || object instanceof Path)
                    && object.getClass().getClassLoader() == null && path.equals(object.toString());
            default -> name == object;
        };
    }

    /** Returns its line in the innermost method that was also running at an error; empty if no method was. */
    Optional<StackTraceElement> ownerAt(OwnStack error) {
        List<StackTraceElement> opened = stack.main().reversed();
        List<StackTraceElement> failed = error.main().reversed();
        int depth = 0;
        while (depth + 1 < Math.min(opened.size(), failed.size()) && opened.get(depth).equals(failed.get(depth))
                && OwnStack.isSameMethod(opened.get(depth + 1), failed.get(depth + 1))) {
            depth++;
        }
        return Optional.of(opened.get(depth)).filter(
                _ -> stack.callers().equals(error.callers())
                        && OwnStack.isSameMethod(opened.getFirst(), failed.getFirst()));
    }
}
