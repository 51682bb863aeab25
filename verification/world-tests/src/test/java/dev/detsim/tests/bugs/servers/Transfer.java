package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Crew;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Moves money from one file to another in two steps. Who adds up in between misses some. */
class Transfer implements Service {
    private static final int SUM = 100;
    private final Path from;
    private final Path to;

    Transfer(Path directory) throws IOException {
        from = Files.writeString(directory.resolve("from"), "" + SUM);
        to = Files.writeString(directory.resolve("to"), "0");
    }

    @Override
    public String answer(String request) throws IOException {
        if (request.equals("sum")) {
            return "" + (balance(from) + balance(to));
        }
        Path less = next(from, -1);
        Path more = next(to, 1);
        Files.move(less, from, StandardCopyOption.ATOMIC_MOVE);
        Files.move(more, to, StandardCopyOption.ATOMIC_MOVE);
        return "done";
    }

    private static int balance(Path account) throws IOException {
        return Integer.parseInt(Files.readString(account));
    }

    /** A file with the new balance, to take the old one's place. */
    private static Path next(Path account, int amount) throws IOException {
        return Files.writeString(Path.of(account + ".next"), "" + (balance(account) + amount));
    }

    /** One request after the other. */
    static final class Right extends Transfer {
        Right(Path directory) throws IOException {
            super(directory);
        }

        @Override
        public synchronized String answer(String request) throws IOException {
            return super.answer(request);
        }
    }

    static void use(Client server) throws Exception {
        Crew.run(() -> server.ask("transfer"), () -> {
            String sum = server.ask("sum");
            Crew.check(sum.equals("" + SUM), "the sum is " + sum);
        });
    }
}
