package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;

/** Programs that hang: no tests by their name, {@link WhoWaitsTest} runs them and reads the reports. */
class Hanging {
    /** The hook waits for the thread that has called it. */
    @Simulation(seeds = 1, delays = Delays.NONE)
    void exit(Sim sim) throws Exception {
        var service = sim.node("service").main(() -> {
            var worker = Thread.currentThread();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> join(worker), "cleanup"));
            Thread.sleep(100);
            System.exit(0);
        }).start();
        Thread.sleep(5_000);
        assertThat(service.isRunning()).isFalse();
    }

    private static void join(Thread worker) {
        try {
            worker.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The callback waits for an answer which the same loop would read. */
    @Simulation(seeds = 1, delays = Delays.NONE)
    void loop(Sim sim) throws Exception {
        var server = sim.node("server").main(Hanging::echo).start();
        Thread.sleep(100);
        var client = new Client(new Socket(server.address(), 7));
        var done = new CompletableFuture<Integer>();
        client.ask(1, first -> done.complete(first + client.askAndWait(2)));
        assertThat(done.get(5, TimeUnit.SECONDS)).isEqualTo(3);
    }

    private static void echo() throws IOException {
        try (var listener = new ServerSocket(7); var socket = listener.accept()) {
            for (int b = socket.getInputStream().read(); b >= 0; b = socket.getInputStream().read()) {
                socket.getOutputStream().write(b);
            }
        }
    }

    /** One thread reads the answers and calls back. */
    private static final class Client {
        private final Socket socket;
        private final LinkedBlockingQueue<IntConsumer> asked = new LinkedBlockingQueue<>();

        Client(Socket socket) {
            this.socket = socket;
            var reader = new Thread(this::read, "event-loop");
            reader.setDaemon(true);
            reader.start();
        }

        private void read() {
            try {
                while (true) {
                    int answer = socket.getInputStream().read();
                    asked.take().accept(answer);
                }
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        void ask(int question, IntConsumer callback) {
            try {
                asked.add(callback);
                socket.getOutputStream().write(question);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        int askAndWait(int question) {
            var answer = new CompletableFuture<Integer>();
            ask(question, answer::complete);
            return answer.join();
        }
    }

    /** Each waits for the next one, and much else has nothing to do with it. */
    @Simulation(seeds = 1, delays = Delays.NONE)
    void chain(Sim sim) throws Exception {
        var server = sim.node("server").main(Hanging::echo).start();
        Thread.sleep(100);
        var ledger = new ReentrantLock();
        var socket = new Socket(server.address(), 7);
        for (var idle = Executors.newFixedThreadPool(8); ((ThreadPoolExecutor) idle).getPoolSize() < 8;) {
            idle.submit(() -> 1).get();
        }
        var reader = Executors.newSingleThreadExecutor();
        var read = reader.submit(() -> {
            ledger.lock();
            return socket.getInputStream().read();
        });
        Thread.sleep(10);
        var writer = Executors.newSingleThreadExecutor();
        var written = writer.submit(() -> {
            ledger.lock();
            return read.get();
        });
        assertThat(written.get(3, TimeUnit.SECONDS)).isEqualTo(1);
    }

    /** A task waits for one that is behind it in the same pool. */
    @Simulation(seeds = 1, delays = Delays.NONE)
    void pool(Sim sim) throws Exception {
        var pool = Executors.newSingleThreadExecutor();
        var outer = pool.submit(() -> pool.submit(() -> 1).get());
        Thread.sleep(10);
        assertThat(outer.isDone()).isTrue();
    }

    /** Threads wait on, lock and park with thread objects, and none of them joins. */
    @Simulation(seeds = 1, delays = Delays.NONE)
    void threadObjects(Sim sim) throws Exception {
        var idle = new Thread(() -> waitOn(Thread.currentThread()), "idle");
        idle.start();
        new Thread(() -> waitOn(idle), "other").start();
        var parked = new Thread(Hanging::parkWithItself, "parked");
        parked.start();
        Thread.sleep(1_000);
        synchronized (parked) {
            new Thread(() -> waitOn(parked), "blocked").start();
            Thread.sleep(1_000);
            assertThat(idle.isAlive()).isFalse();
        }
    }

    private static void waitOn(Thread monitor) {
        synchronized (monitor) {
            try {
                while (monitor.isAlive()) {
                    monitor.wait();
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static void parkWithItself() {
        while (!Thread.interrupted()) {
            LockSupport.park(Thread.currentThread());
        }
    }

    /** Nobody waits for anything but work. */
    @Simulation(seeds = 1, delays = Delays.NONE)
    void nothing(Sim sim) throws Exception {
        sim.node("server").main(Hanging::echo).start();
        sim.node("idle").main(() -> Thread.sleep(100_000)).start();
        Executors.newSingleThreadExecutor().submit(() -> 1).get();
        assertThat(System.nanoTime()).isNegative();
    }
}
