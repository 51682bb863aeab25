package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Small servers as people write them, each with the parts of the JDK that belong together in such a program. */
class SmallServersTwinsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int GUESTS = 4;
    private static final int LINES = 40;

    /** A chat room on one thread: whatever somebody says goes to all, and waits where a guest does not read. */
    private static final class Chat {
        private final Selector selector = Selector.open();
        private final ServerSocketChannel listener = Channels.listening();
        private final Thread thread = new Thread(this::run, "chat");

        /** Bytes for one guest that its connection had no room for. */
        private static final class Guest {
            private final Deque<ByteBuffer> unsent = new ArrayDeque<>();
        }

        Chat() throws IOException {
            listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            thread.start();
        }

        private void run() {
            try (selector; listener) {
                while (!Thread.currentThread().isInterrupted()) {
                    selector.select(this::serve);
                }
                for (SelectionKey key : selector.keys()) {
                    key.channel().close();
                }
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        private void serve(SelectionKey key) {
            try {
                if (key.isAcceptable()) {
                    SocketChannel guest = listener.accept();
                    guest.configureBlocking(false).register(selector, SelectionKey.OP_READ, new Guest());
                }
                if (key.isValid() && key.isReadable()) {
                    hear(key);
                }
                if (key.isValid() && key.isWritable()) {
                    flush(key);
                }
            } catch (IOException e) {
                leave(key);
            }
        }

        private void hear(SelectionKey key) throws IOException {
            ByteBuffer said = ByteBuffer.allocate(64);
            if (((SocketChannel) key.channel()).read(said) < 0) {
                leave(key);
                return;
            }
            for (SelectionKey each : selector.keys()) {
                if (each.isValid() && each.attachment() instanceof Guest guest) {
                    guest.unsent.add(said.duplicate().flip());
                    each.interestOpsOr(SelectionKey.OP_WRITE);
                }
            }
        }

        private static void flush(SelectionKey key) throws IOException {
            Deque<ByteBuffer> unsent = ((Guest) key.attachment()).unsent;
            while (!unsent.isEmpty()) {
                ((SocketChannel) key.channel()).write(unsent.peek());
                if (unsent.peek().hasRemaining()) {
                    return;
                }
                unsent.remove();
            }
            key.interestOpsAnd(~SelectionKey.OP_WRITE);
        }

        private static void leave(SelectionKey key) {
            try {
                key.channel().close();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        void end() throws InterruptedException {
            thread.interrupt();
            thread.join();
        }
    }

    /** Says its lines, one byte each, and hears as many as all guests say; the number of each kind. */
    private static Map<Character, Integer> visit(SocketChannel guest, char name) throws IOException {
        for (int i = 0; i < LINES; i++) {
            guest.write(Channels.bytes(String.valueOf(name)));
        }
        Map<Character, Integer> heard = new TreeMap<>();
        Channels.read(guest, GUESTS * LINES).chars().forEach(c -> heard.merge((char) c, 1, Integer::sum));
        return heard;
    }

    @TwinTest(seeds = 5)
    void allHearEverybodyInAChatRoom(Seen seen) throws Exception {
        Chat chat = new Chat();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            SocketAddress room = chat.listener.getLocalAddress();
            List<SocketChannel> guests = new ArrayList<>();
            for (int i = 0; i < GUESTS; i++) {
                guests.add(SocketChannel.open(room));
            }
            try (Socket rude = new Socket()) {
                rude.connect(room);
                rude.setSoLinger(true, 0);
            }
            Channels.letItWait();
            List<Future<Map<Character, Integer>>> visits = new ArrayList<>();
            for (int i = 0; i < GUESTS; i++) {
                SocketChannel guest = guests.get(i);
                char name = (char) ('a' + i);
                visits.add(threads.submit(() -> visit(guest, name)));
            }
            for (Future<Map<Character, Integer>> visit : visits) {
                seen.answer(visit.get());
            }
            for (SocketChannel guest : guests) {
                guest.close();
            }
        }
        chat.end();
    }

    /** Members say every 20 ms that they are alive; who is silent for long is taken for dead, until it speaks again. */
    @TwinTest(seeds = 5)
    void silentMembersAreTakenForDead(Seen seen) throws Exception {
        Map<String, Long> heard = new ConcurrentHashMap<>();
        Other listening;
        try (DatagramSocket monitor = new DatagramSocket(0, LOOPBACK);
                ScheduledExecutorService members = Executors.newScheduledThreadPool(2)) {
            listening = Other.does(() -> listen(monitor, heard));
            Map<String, Future<?>> beats = new TreeMap<>();
            for (String name : List.of("a", "b", "c")) {
                DatagramPacket beat =
                        new DatagramPacket(name.getBytes(StandardCharsets.US_ASCII), 1,
                                monitor.getLocalSocketAddress());
                beats.put(name, members.scheduleAtFixedRate(() -> send(beat), 0, 20, TimeUnit.MILLISECONDS));
            }
            awaitDead(heard, "[]", 3);
            beats.get("b").cancel(false);
            seen.answer(awaitDead(heard, "[b]", 3));
            members.shutdownNow();
        }
        listening.join();
    }

    private static void send(DatagramPacket beat) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.send(beat);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void listen(DatagramSocket monitor, Map<String, Long> heard) {
        DatagramPacket packet = new DatagramPacket(new byte[8], 8);
        try {
            while (!monitor.isClosed()) {
                monitor.receive(packet);
                heard.put(new String(packet.getData(), 0, packet.getLength(), StandardCharsets.US_ASCII),
                        System.nanoTime());
            }
        } catch (IOException e) {
            // the monitor is closed
        }
    }

    private static String awaitDead(Map<String, Long> heard, String expected, int members)
            throws InterruptedException {
        TreeSet<String> dead = new TreeSet<>();
        while (heard.size() < members || !dead.toString().equals(expected)) {
            Thread.sleep(20);
            long now = System.nanoTime();
            dead.clear();
            heard.forEach((name, last) -> {
                if (now - last > 500_000_000) {
                    dead.add(name);
                }
            });
        }
        return dead.toString();
    }

    /** Two connections that callers share; one on which an answer is late is given up, and its request made again. */
    private static final class Pool {
        private final SocketAddress server;
        private final BlockingQueue<Socket> idle = new ArrayBlockingQueue<>(2);

        Pool(SocketAddress server) throws IOException {
            this.server = server;
            idle.add(connect());
            idle.add(connect());
        }

        private Socket connect() throws IOException {
            Socket socket = new Socket();
            socket.connect(server, 5_000);
            socket.setSoTimeout(1_000);
            return socket;
        }

        String ask(String question) throws IOException, InterruptedException {
            Socket socket = idle.take();
            try {
                socket.getOutputStream().write((question + "\n").getBytes(StandardCharsets.US_ASCII));
                String answer = new String(socket.getInputStream().readNBytes(1), StandardCharsets.US_ASCII);
                idle.add(socket);
                return answer;
            } catch (SocketTimeoutException e) {
                socket.close();
                idle.add(connect());
                return "late, then " + ask(question + " again");
            }
        }
    }

    /** Answers with the last letter of a question, but never to one that is just "x". */
    private static void answer(Socket client) {
        try (client) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (!line.equals("x")) {
                    client.getOutputStream().write(line.charAt(line.length() - 1));
                }
            }
        } catch (IOException e) {
            // the client has hung up
        }
    }

    @TwinTest(seeds = 5)
    void poolsOutliveLateAnswers(Seen seen) throws Exception {
        Other serving;
        try (ServerSocket server = Pair.listening()) {
            serving = Other.does(() -> {
                while (true) {
                    Socket client = server.accept();
                    Thread.ofVirtual().start(() -> answer(client));
                }
            });
            Pool pool = new Pool(server.getLocalSocketAddress());
            try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
                List<Future<String>> answers = new ArrayList<>();
                for (String question : List.of("a", "b", "x", "c", "x", "d")) {
                    answers.add(callers.submit(() -> pool.ask(question)));
                }
                for (Future<String> answer : answers) {
                    seen.answer(answer.get());
                }
            }
            for (Socket idle : pool.idle) {
                idle.close();
            }
        }
        // The message says whether the server was just waiting for the next client.
        assertThat(serving.failure()).isInstanceOf(SocketException.class);
    }
}
