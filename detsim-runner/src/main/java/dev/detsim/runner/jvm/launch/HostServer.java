package dev.detsim.runner.jvm.launch;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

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
    /** The open test runs, the latest first. */
    private final Deque<TestHost> hosts = new ConcurrentLinkedDeque<>();
    private final BlockingQueue<byte[]> replies = new LinkedBlockingQueue<>();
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

    /** Answers that message, with the reason if this JVM cannot serve the build, and the start date that it proposes. */
    public void answerHello(Optional<String> refusal, Optional<Instant> date) {
        send(new HostMessage.Done(List.of(), List.of(), Duration.ZERO,
                date.map(Instant::toString).orElse("").getBytes(StandardCharsets.UTF_8),
                refusal.map(IllegalStateException::new).map(RelayedThrowable::of).orElse(null)));
    }

    /** Returns whether each request has been answered, and each test run has ended. */
    public boolean isIdle() {
        return unanswered.get() == 0 && hosts.isEmpty();
    }

    @Override
    public void run() {
        for (var next = HostMessage.readFrom(requests); next.isPresent(); next = HostMessage.readFrom(requests)) {
            var request = next.get();
            if (request instanceof HostMessage.Reply reply) {
                replies.add(reply.payload());
                continue;
            }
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
            System.getProperties().keySet().removeIf(
                    name -> DaemonKey.isPropertyOfBuild(name.toString()) && !open.properties().containsKey(name));
            open.properties().forEach(System::setProperty);
            hosts.push(TestHost.create(open.hostClass(), open.parameters()));
        } else if (request instanceof HostMessage.ListCases list) {
            return new HostMessage.Done(List.copyOf(hosts.element().cases(list.test())), List.of(), null);
        } else if (request instanceof HostMessage.Prepare prepare) {
            hosts.element().prepare(prepare.test());
        } else if (request instanceof HostMessage.TimeAhead ahead) {
            return new HostMessage.Done(List.of(), List.of(), hosts.element().timeAhead(ahead.test()), new byte[0],
                    null);
        } else if (request instanceof HostMessage.Run run) {
            return new HostMessage.Done(List.of(), hosts.element().run(run.test(), () -> isCanceled), null);
        } else if (request instanceof HostMessage.Exchange exchange) {
            return new HostMessage.Done(List.of(), List.of(), Duration.ZERO,
                    hosts.element().exchange(exchange.payload(), this::askClient, () -> isCanceled), null);
        } else {
            hosts.pop().close();
        }
        return new HostMessage.Done(List.of(), List.of(), null);
    }

    /** If the client has ended, this waits until the JVM exits. */
    private byte[] askClient(byte[] request) {
        send(new HostMessage.Exchange(request));
        var interrupts = Interrupts.suspend();
        try (interrupts) {
            return replies.take();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted while waiting for the test JVM", e);
        }
    }

    void send(HostMessage response) {
        try {
            response.writeTo(responses);
        } catch (IOException e) {
            // The client has died, which also ends the stream of requests.
        }
    }
}
