package dev.detsim.runner.jvm.launch;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The client's end of the streams to a {@link HostServer}. */
final class Connection {
    private static final Duration POLL = Duration.ofMillis(100);
    /** Maximum number of unread messages. A host that prints faster than the build tool reads has to wait. */
    private static final int BACKLOG = 1000;

    private final BlockingQueue<HostMessage> received = new ArrayBlockingQueue<>(BACKLOG);
    private final OutputStream requests;
    private final Callable<String> causeOfEnd;
    private volatile boolean isOpen = true;
    private volatile boolean isBusy;
    private volatile Runnable whileWaiting = () -> {
    };

    Connection(InputStream responses, OutputStream requests, Callable<String> causeOfEnd) {
        this.requests = requests;
        this.causeOfEnd = causeOfEnd;
        var reader = new Thread(() -> read(new BufferedInputStream(responses)), "detsim-host-responses");
        reader.setDaemon(true);
        reader.start();
    }

    private void read(InputStream responses) {
        try {
            for (var next = HostMessage.readFrom(responses); next.isPresent(); next = HostMessage.readFrom(responses)) {
                received.put(next.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            isOpen = false;
            received.offer(new HostMessage.Cancel()); // Wakes up a caller.
        }
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Sets what a caller does whenever it has waited for a message. */
    void whileWaiting(Runnable action) {
        whileWaiting = action;
    }

    /** Sends a request, and returns the answer if it comes in time. */
    Optional<HostMessage.Done> ask(HostMessage request, Duration timeout) throws InterruptedException {
        send(request);
        return received.poll(timeout.toMillis(), TimeUnit.MILLISECONDS) instanceof HostMessage.Done done
                ? Optional.of(done) : Optional.empty();
    }

    /** Returns whether a call is waiting for its answer. */
    boolean isBusy() {
        return isBusy;
    }

    /**
     * Sends a request and waits for its answer. This thread prints the host's output meanwhile, so that build tools attribute it to the
     * running test. An interrupt cancels the request, and is preserved. If {@code client} throws, the connection is closed.
     */
    HostMessage.Done call(HostMessage request, UnaryOperator<byte[]> client, BooleanSupplier isCanceled)
            throws Exception {
        boolean isInterrupted = false;
        isBusy = true;
        send(request);
        try {
            while (isOpen() || !received.isEmpty()) {
                try {
                    var message = receive();
                    if (message instanceof HostMessage.Done done) {
                        return done;
                    } else if (message instanceof HostMessage.Exchange exchange) {
                        reply(exchange, client);
                    }
                } catch (InterruptedException e) {
                    isInterrupted = true;
                }
                if (received.isEmpty() && (isInterrupted || isCanceled.getAsBoolean())) {
                    send(new HostMessage.Cancel());
                }
            }
            throw new IllegalStateException(causeOfEnd.call());
        } finally {
            isBusy = false;
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void reply(HostMessage.Exchange request, UnaryOperator<byte[]> client) {
        try {
            send(new HostMessage.Reply(client.apply(request.payload())));
        } catch (RuntimeException | Error e) {
            isOpen = false;
            close();
            throw e;
        }
    }

    private void send(HostMessage request) {
        try {
            request.writeTo(requests);
        } catch (IOException e) {
            // The host has died. The reader notices that too, and the caller then reports the cause.
        }
    }

    private @Nullable HostMessage receive() throws InterruptedException {
        var message = received.poll(POLL.toMillis(), TimeUnit.MILLISECONDS);
        whileWaiting.run();
        if (message instanceof HostMessage.Output output) {
            (output.isError() ? System.err : System.out).print(output.text());
            if (output.isError() && output.text().startsWith("detsim: warning: ")) {
                GradleWorker.show(output.text().stripTrailing());
            }
        }
        return message;
    }

    /** Tells the host to exit. */
    void close() {
        try {
            requests.close();
        } catch (IOException e) {
            // The host has already exited.
        }
    }

    /** Tells the host to exit, and prints its remaining output. */
    void closeAndDrain(Duration timeout) throws InterruptedException {
        close();
        long deadline = System.nanoTime() + timeout.toNanos();
        while ((isOpen() || !received.isEmpty()) && System.nanoTime() - deadline < 0) {
            receive();
        }
    }
}
