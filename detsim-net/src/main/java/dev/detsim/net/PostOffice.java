package dev.detsim.net;

import static java.util.Objects.requireNonNull;

import dev.detsim.Mailbox;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.net.call.CallScript;
import dev.detsim.net.jdk.OpenSockets;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.Network;
import dev.detsim.net.protocol.CallState;
import dev.detsim.net.protocol.CallState.Route;
import dev.detsim.net.protocol.MessageText;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries messages between the mailboxes of processes, over the links of the network. */
final class PostOffice {
    private final DriverContext context;
    private final Network network;
    private final OpenSockets sockets;
    private final CallScript script;
    // By the number of the host: the mailbox of the process that runs there. Looked up, never iterated.
    private final Map<Integer, Box> boxes = new HashMap<>();
    /** The requests that the script has seen, by their number. Looked up, never iterated. */
    private final Map<Long, CallState> scripted = new HashMap<>();
    private long requests;

    PostOffice(DriverContext context, Network network, OpenSockets sockets, CallScript script) {
        this.script = script;
        this.context = context;
        this.network = network;
        this.sockets = sockets;
    }

    /** The mailbox of the calling process, new if this is the first call. */
    Mailbox mailbox() {
        Owner process = context.process();
        return boxes.compute(process.host().number(),
                (_, box) -> box != null && box.process == process ? box : new Box(process));
    }

    private void post(Host from, String to, Mail letter) {
        context.point(SystemCall.SEND_MESSAGE, () -> "");
        Host target = context.hostNamed(to);
        if (target == null) {
            throw new IllegalArgumentException(
                    "message to node [" + to + "]: expected the name of a node in this simulation");
        }
        if (script.isOn()) {
            script.pass(callOf(letter, to), letter.answered != 0, letter.message, () -> send(from, target, letter));
        } else {
            send(from, target, letter);
        }
    }

    /** The answer to a request that is older than the script has only its own class as the method. */
    private CallState callOf(Mail letter, String to) {
        String method = letter.message.getClass().getSimpleName();
        if (letter.answered != 0) {
            CallState call = scripted.computeIfAbsent(letter.answered,
                    _ -> new CallState(new Route(to, letter.from), method, Optional.empty()));
            call.end("OK");
            return call;
        }
        var call = new CallState(new Route(letter.from, to), method, letter.deadline);
        if (letter.request != 0) {
            scripted.put(letter.request, call);
        }
        return call;
    }

    private void send(Host from, Host target, Mail letter) {
        String summary = context.isRecording() ? RealMode.get(letter::summary) : "";
        HostStack sender = sockets.host(from);
        HostStack receiver = sockets.host(target);
        network.link(sender, new InetSocketAddress(from.address(), 0), receiver,
                new InetSocketAddress(target.address(), 0))
                .send(context.now(), letter.message, summary, _ -> arrive(target, letter, summary));
        sockets.arm();
    }

    private void arrive(Host target, Mail letter, String summary) {
        Box box = boxes.get(target.number());
        if (box != null && box.process.alive()) {
            context.emit(Kind.NETWORK, target.number(), () -> new Payload.Message(false,
                    summary.isEmpty() ? letter.message.getClass().getSimpleName() : summary, letter.from));
            if (letter.answered == 0) {
                box.arrived.add(letter.message.getClass(), letter);
            } else if (box.asked.contains(letter.answered)) {
                box.answers.putIfAbsent(letter.answered, letter);
            }
            box.waiting.signalAll();
        }
    }

    /** {@code request} is its own number if somebody waits for an answer, {@code answered} that of the request that it answers. */
    private record Mail(String from, Object message, long request, long answered, Optional<Duration> deadline) {
        String summary() {
            return MessageText.of("", message) + MessageText.deadline(deadline);
        }
    }

    /** The mailbox of one process. */
    private final class Box implements Mailbox {
        private final Owner process;
        private final TypedQueue<Mail> arrived = new TypedQueue<>();
        /** The answers that have arrived, by the number of their request. Looked up, never iterated. */
        private final Map<Long, Mail> answers = new HashMap<>();
        /** The requests for whose answers a thread still waits. Looked up, never iterated. */
        private final Set<Long> asked = new HashSet<>();
        private final WaitQueue waiting = context.newWaitQueue();

        Box(Owner process) {
            this.process = process;
        }

        @Override
        public void send(String node, Object message) {
            send(node, message, 0, 0, Optional.empty());
        }

        private void send(String node, Object message, long request, long answered, Optional<Duration> deadline) {
            requireNonNull(message, "message [null]: expected an object, such as a record");
            post(process.host(), node, new Mail(process.host().name(), message, request, answered, deadline));
        }

        @Override
        public <T> Mailbox.Letter<T> receive(Class<T> type) throws InterruptedException {
            return opened(type, take(() -> arrived.poll(type), Long.MAX_VALUE));
        }

        @Override
        public <T> Mailbox.Letter<T> receive(Class<T> type, Duration patience)
                throws InterruptedException, TimeoutException {
            return opened(type, inTime(take(() -> arrived.poll(type), deadline(patience)), type, patience));
        }

        private static <T> Mailbox.Letter<T> opened(Class<T> type, Mail letter) {
            return new Mailbox.Letter<>(letter.from, type.cast(letter.message), letter.request);
        }

        @Override
        public <T> T ask(String node, Object request, Class<T> type, Duration patience)
                throws InterruptedException, TimeoutException {
            long number = ++requests;
            long deadline = deadline(patience);
            asked.add(number);
            try {
                send(node, request, number, 0, deadline == Long.MAX_VALUE ? Optional.empty() : Optional.of(patience));
                return type.cast(inTime(take(() -> answers.get(number), deadline), type, patience).message);
            } finally {
                asked.remove(number);
                answers.remove(number);
            }
        }

        private long deadline(Duration patience) {
            return context.now() + Math.min(TimeUnit.NANOSECONDS.convert(patience), Long.MAX_VALUE - context.now());
        }

        private static Mail inTime(@Nullable Mail letter, Class<?> type, Duration patience) throws TimeoutException {
            if (letter == null) {
                throw new TimeoutException("no " + type.getSimpleName() + " within " + patience + " of virtual time");
            }
            return letter;
        }

        @Override
        public void answer(Mailbox.Letter<?> request, Object answer) {
            if (request.number() == 0) {
                throw new IllegalArgumentException("answer to [" + request + "]: expected a request that was sent with"
                        + " Mailbox.ask; use Mailbox.send to reply to other messages");
            }
            send(request.from(), answer, 0, request.number(), Optional.empty());
        }

        /** The first letter that is wanted; null if there is none until the deadline. */
        private @Nullable Mail take(Supplier<@Nullable Mail> wanted, long deadline) throws InterruptedException {
            context.point(Point.NETWORK);
            while (true) {
                Mail letter = wanted.get();
                if (letter != null || deadline <= context.now()) {
                    return letter;
                }
                waiting.await(deadline == Long.MAX_VALUE ? deadline : deadline - context.now(), true);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
        }
    }
}
