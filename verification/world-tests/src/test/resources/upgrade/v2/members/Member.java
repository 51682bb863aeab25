package members;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The next version: who does not answer once is only suspected. */
public final class Member {
    private static final int PORT = 7000;
    private static final Path FILE = Path.of("/var/lib/members");
    private final Map<String, Health> known = new ConcurrentSkipListMap<>();

    public static void main(String[] others) throws Exception {
        Member member = new Member();
        if (Files.exists(FILE)) {
            member.learn(Files.readString(FILE));
        }
        new Thread(() -> member.gossip(others), "gossip").start();
        member.listen();
    }

    private void listen() throws IOException {
        try (ServerSocket server = new ServerSocket(PORT)) {
            while (true) {
                try (Socket other = server.accept()) {
                    learn(new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
                } catch (IOException e) {
                    // the other one will call again
                }
            }
        }
    }

    private void learn(String news) {
        news.lines().map(line -> line.split("=")).forEach(pair -> known.put(pair[0], Health.valueOf(pair[1])));
    }

    private String news() {
        StringBuilder news = new StringBuilder();
        known.forEach((name, health) -> news.append(name).append('=').append(health).append('\n'));
        return news.toString();
    }

    private void gossip(String[] others) {
        try {
            while (true) {
                for (String other : others) {
                    known.put(other, tell(other));
                }
                Files.createDirectories(FILE.getParent());
                Files.writeString(FILE, news());
                Thread.sleep(100);
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Health tell(String other) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(other, PORT), 50);
            socket.getOutputStream().write(news().getBytes(StandardCharsets.UTF_8));
            return Health.UP;
        } catch (IOException e) {
            return known.get(other) == Health.UP ? Health.SUSPECT : Health.DOWN;
        }
    }
}
