package dev.detsim.runner.launch;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Serves the requests of a {@link RemoteHost} until their stream ends. It is public only so that another class loader can create it. */
public final class HostServer implements Runnable {
    private final InputStream requests;
    private final OutputStream responses;
    /** Runs the requests, so that the server's own thread can notice a cancellation or the end of the client. */
    private final ExecutorService worker = Executors.newSingleThreadExecutor(task -> {
        var thread = new Thread(task, "detsim-tests");
        thread.setDaemon(true);
        return thread;
    });
    private volatile boolean isCanceled;
    private volatile @Nullable TestHost host;
    private final AtomicInteger unanswered = new AtomicInteger();

    /** Creates a server that has not started. */
    public HostServer(InputStream requests, OutputStream responses) {
        this.requests = new BufferedInputStream(requests);
        this.responses = responses;
    }

    /** Returns the first message of a daemon's build; empty if that build has ended. */
    public Optional<HostMessage.Hello> awaitHello() {
        return HostMessage.readFrom(requests).map(HostMessage.Hello.class::cast);
    }

    /** Answers that message. */
    public void accept() {
        send(new HostMessage.Done(List.of(), List.of(), null));
    }

    /** Returns whether each request has been answered, and each test run has ended. */
    public boolean isIdle() {
        return unanswered.get() == 0 && host == null;
    }

    @Override
    public void run() {
        for (var next = HostMessage.readFrom(requests); next.isPresent(); next = HostMessage.readFrom(requests)) {
            var request = next.get();
            isCanceled = request instanceof HostMessage.Cancel;
            if (!isCanceled) {
                unanswered.incrementAndGet();
                worker.execute(() -> send(answer(request)));
            }
        }
        worker.shutdown();
    }

    private HostMessage.Done answer(HostMessage request) {
        try {
            return handle(request);
        } catch (Throwable e) {
            return new HostMessage.Done(List.of(), List.of(), RelayedThrowable.of(e));
        } finally {
            System.out.flush();
            System.err.flush();
            unanswered.decrementAndGet();
        }
    }

    @SuppressWarnings("IfChainToSwitch") // This class is also compiled for Java 17, which has no pattern switch.
    private HostMessage.Done handle(HostMessage request) throws Throwable {
        if (request instanceof HostMessage.Open open) {
            open.properties().forEach(System::setProperty);
            host = TestHost.create(open.hostClass(), open.parameters());
        } else if (request instanceof HostMessage.ListCases list) {
            return new HostMessage.Done(List.copyOf(Objects.requireNonNull(host).cases(list.test())), List.of(), null);
        } else if (request instanceof HostMessage.Prepare prepare) {
            Objects.requireNonNull(host).prepare(prepare.test());
        } else if (request instanceof HostMessage.TimeAhead ahead) {
            return new HostMessage.Done(List.of(), List.of(), Objects.requireNonNull(host).timeAhead(ahead.test()),
                    null);
        } else if (request instanceof HostMessage.Run run) {
            return new HostMessage.Done(List.of(), Objects.requireNonNull(host).run(run.test(), () -> isCanceled),
                    null);
        } else {
            var ended = Objects.requireNonNull(host);
            host = null;
            ended.close();
        }
        return new HostMessage.Done(List.of(), List.of(), null);
    }

    void send(HostMessage response) {
        try {
            response.writeTo(responses);
        } catch (IOException e) {
            // The client has died, which also ends the stream of requests.
        }
    }
}
