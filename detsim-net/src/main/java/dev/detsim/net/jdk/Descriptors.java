package dev.detsim.net.jdk;

import dev.detsim.core.driver.Owner;
import dev.detsim.net.model.Errno;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The open descriptors of all processes of a world, by number. */
final class Descriptors {
    private final OpenSockets sockets;
    private final List<@Nullable Descriptor> open = new ArrayList<>();
    private final Deque<Integer> free = new ArrayDeque<>();

    Descriptors(OpenSockets sockets) {
        this.sockets = sockets;
    }

    /** A new descriptor for a file. */
    Descriptor open(OpenFile file) {
        int index = free.isEmpty() ? open.size() : free.pop();
        Descriptor opened = new Descriptor(sockets, DetsimSocketCalls.FIRST_DESCRIPTOR + index, file);
        sockets.context.calls().names(opened.number(), file);
        if (index == open.size()) {
            open.add(opened);
        } else {
            open.set(index, opened);
        }
        return opened;
    }

    /** The same for one that is no socket, which a process has open. */
    Descriptor openCounted(Owner process, OpenFile file, IntFunction<String> target) throws IOException {
        if (!process.files().hasRoom()) {
            throw new IOException(Errno.EMFILE.text());
        }
        int number = process.files().opened(target);
        Descriptor opened = open(file);
        opened.onForget(() -> process.files().closed(number));
        return opened;
    }

    Descriptor at(int fd) {
        return Objects.requireNonNull(open.get(fd - DetsimSocketCalls.FIRST_DESCRIPTOR), "a descriptor that is open");
    }

    /** Returns whether a descriptor is open, and is a TCP socket. */
    boolean isTcp(int fd) {
        Descriptor descriptor = open.get(fd - DetsimSocketCalls.FIRST_DESCRIPTOR);
        return descriptor != null && descriptor.file() instanceof TcpSocket;
    }

    /** Does nothing if it is closed. */
    void close(int fd) {
        Descriptor closed = open.set(fd - DetsimSocketCalls.FIRST_DESCRIPTOR, null);
        if (closed != null) {
            free.push(fd - DetsimSocketCalls.FIRST_DESCRIPTOR);
            closed.forget();
            closed.file().close();
        }
    }
}
