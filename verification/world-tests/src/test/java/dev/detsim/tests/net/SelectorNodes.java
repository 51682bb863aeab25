package dev.detsim.tests.net;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.agent.start.HookClasses;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** One thread with a selector that serves three nodes; the server is killed, and links lose segments. */
public final class SelectorNodes {
    static final String SUBSTITUTE = "selector.substitute";
    private static final MethodHandle OPENER = opener();
    private static final int PORT = 7000;
    private static final int WORDS = 20;
    /** A client that has heard nothing asks after two hours whether the server is still there. */
    private static final Duration LIMIT = Duration.ofHours(3);

    private SelectorNodes() {
    }

    /** Prints the hashes of the seeds from 0 to the argument. */
    public static void main(String[] args) throws IOException, URISyntaxException {
        if (Boolean.getBoolean(SUBSTITUTE)) {
            HookClasses.defineSubstitutes();
        }
        for (long seed = 0; seed < Long.parseLong(args[0]); seed++) {
            System.out.println(hash(seed));
        }
        System.exit(0);
    }

    static String hash(long seed) {
        RunResult run = Worlds.run(RunOptions.of(seed).limited(LIMIT), SelectorNodes::body);
        run.failure().ifPresent(e -> {
            throw new AssertionError("seed " + seed, e);
        });
        return seed + " " + Long.toHexString(run.hash()) + " " + run.steps() + " " + run.nanos() + " "
                + run.counters().getOrDefault("effective.loss", 0L);
    }

    private static void body(Sim sim) throws Exception {
        Node server = sim.node("server").main(SelectorNodes::serve).start();
        sim.network().loss(0.05);
        List<Node> clients = sim.nodes("client", 3);
        CountDownLatch done = new CountDownLatch(clients.size());
        clients.forEach(client -> client.main(() -> {
            for (int i = 0; i < WORDS; i++) {
                askUntilAnswered(client.name() + " " + i);
            }
            done.countDown();
        }).start());
        Thread.sleep(50);
        server.kill();
        server.restart();
        done.await();
    }

    /**
     * {@code SelectorProvider.openSelector}, or what stands for it in worlds on other systems than Linux. The code is the same for both,
     * since each access to memory may be a scheduling point.
     */
    private static MethodHandle opener() {
        MethodType type = MethodType.methodType(AbstractSelector.class);
        try {
            MethodHandle own = MethodHandles.publicLookup().findVirtual(SelectorProvider.class, "openSelector", type);
            MethodHandle substitute =
                    MethodHandles.publicLookup().findStatic(Class.forName("java.lang.DetsimElsewhereHooks"), "selector",
                            type.appendParameterTypes(Object.class)).asType(own.type());
            return Boolean.getBoolean(SUBSTITUTE) ? substitute : own;
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static Selector open() throws IOException {
        try {
            return (AbstractSelector) OPENER.invokeExact(SelectorProvider.provider());
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    private static void serve() throws IOException {
        try (Selector selector = open(); ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(PORT)).configureBlocking(false).register(selector,
                    SelectionKey.OP_ACCEPT);
            while (selector.isOpen()) {
                selector.select();
                for (SelectionKey key : selector.selectedKeys()) {
                    serve(key);
                }
                selector.selectedKeys().clear();
            }
        }
    }

    private static void serve(SelectionKey key) throws IOException {
        if (key.isAcceptable()) {
            SocketChannel client = ((ServerSocketChannel) key.channel()).accept();
            client.configureBlocking(false).register(key.selector(), SelectionKey.OP_READ);
            return;
        }
        SocketChannel client = (SocketChannel) key.channel();
        ByteBuffer word = ByteBuffer.allocate(100);
        if (client.read(word) < 0) {
            client.close();
        } else {
            client.write(word.flip());
        }
    }

    private static void askUntilAnswered(String word) throws InterruptedException {
        for (;;) {
            try (SocketChannel server = SocketChannel.open(new InetSocketAddress("server", PORT))) {
                // The only word that the server was killed may be lost.
                server.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
                server.write(Channels.bytes(word));
                String answer = Channels.read(server, word.length());
                if (answer.equals(word)) {
                    return;
                }
            } catch (IOException e) {
                Thread.sleep(10);
            }
        }
    }
}
