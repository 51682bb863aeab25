package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Calls that may wait, and answer at once: a thread that makes them in a loop takes a processor on a real machine, and others go on. So
 * they do here, and so does time.
 */
class CallsInVainTest {
    private static final long SECOND = 1_000_000_000;

    /** A loop, and how it comes to it. */
    private enum Loop {
        ACCEPT_OF_A_CLOSED_SOCKET(() -> {
            var server = new ServerSocket(0);
            server.close();
            return server::accept;
        }),
        READ_AT_THE_END(() -> atItsEnd()::read),
        READ_OF_A_CLOSED_SOCKET(() -> {
            Socket socket = connected(new ServerSocket(0));
            socket.close();
            return () -> socket.getInputStream().read();
        }),
        WAIT_FOR_BYTES(() -> connected(new ServerSocket(0)).getInputStream()::available),
        LOOK_WHETHER_A_SOCKET_IS_CLOSED(() -> new ServerSocket(0)::isClosed),
        SELECT_OF_A_CLOSED_SELECTOR(() -> {
            Selector selector = Selector.open();
            selector.close();
            return selector::select;
        }),
        SELECT_OF_WHAT_IS_NEVER_READ(() -> {
            Selector selector = Selector.open();
            Pipe pipe = Pipe.open();
            pipe.source().configureBlocking(false);
            pipe.source().register(selector, SelectionKey.OP_READ);
            pipe.sink().write(ByteBuffer.allocate(1));
            return selector::select;
        }),
        ACCEPT_WITHOUT_BLOCKING(() -> {
            ServerSocketChannel server = ServerSocketChannel.open().bind(null);
            server.configureBlocking(false);
            return server::accept;
        }),
        READ_OF_A_CLOSED_PIPE(() -> {
            var in = new PipedInputStream(new PipedOutputStream());
            in.close();
            return in::read;
        }),
        SLEEP_OF_WHO_IS_INTERRUPTED(() -> () -> {
            Thread.currentThread().interrupt();
            Thread.sleep(1_000);
            return null;
        }),
        TAKE_OF_WHO_IS_INTERRUPTED(() -> {
            var queue = new LinkedBlockingQueue<String>();
            return () -> {
                Thread.currentThread().interrupt();
                return queue.take();
            };
        }),
        PARK_OF_WHO_IS_INTERRUPTED(() -> () -> {
            Thread.currentThread().interrupt();
            LockSupport.park();
            return null;
        }),
        JOIN_OF_WHO_HAS_ENDED(() -> {
            Thread ended = new Thread(() -> {
            });
            ended.start();
            ended.join();
            return () -> {
                ended.join();
                return null;
            };
        });

        private final Callable<Callable<?>> beginning;

        Loop(Callable<Callable<?>> beginning) {
            this.beginning = beginning;
        }

        private static Socket connected(ServerSocket server) throws Exception {
            return new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
        }

        private static InputStream atItsEnd() throws Exception {
            var server = new ServerSocket(0);
            Socket socket = connected(server);
            server.accept().close();
            return socket.getInputStream();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void othersGoOn(Loop loop) {
        RunResult run = Runs.passing(1, _ -> {
            Callable<?> call = loop.beginning.call();
            new Thread(() -> repeat(call)).start();
            Thread.sleep(2_000);
            Thread.sleep(2_000);
        });
        assertThat(run.nanos()).isBetween(4 * SECOND, 5 * SECOND);
    }

    private static void repeat(Callable<?> call) {
        while (true) {
            try {
                call.call();
            } catch (Exception inVain) {
                // It tries again, as many programs do.
            }
        }
    }

    /** Who waits or gets something now and then is in no such loop: time does not run away from it. */
    @Test
    void bytesThatAreReadOneByOneTakeNoTime() {
        RunResult run = Simulator.seed(2).delays(Delays.NONE).result(_ -> {
            var server = new ServerSocket(0);
            Socket client = Loop.connected(server);
            client.getOutputStream().write(new byte[50_000]);
            client.close();
            InputStream in = server.accept().getInputStream();
            int read = 0;
            while (in.read() >= 0) {
                read++;
            }
            assertThat(read).isEqualTo(50_000);
        });
        assertThat(run.failure()).isEmpty();
        assertThat(run.nanos()).isLessThan(SECOND / 10);
    }
}
