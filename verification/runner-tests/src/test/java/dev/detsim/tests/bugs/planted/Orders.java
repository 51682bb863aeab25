package dev.detsim.tests.bugs.planted;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A member of a cluster that takes orders. One that it has confirmed is written down by two members, once by each. */
final class Orders {
    /** What is wrong with it. */
    enum Mistake {
        /** Nothing. */
        NONE,
        /** The others hear of an order after its customer has. */
        ANSWERS_FIRST,
        /** A member that cannot be reached counts as told. */
        IGNORES_LOST_MEMBERS,
        /** Orders are kept in memory only. */
        FORGETS,
        /** A customer who asks again has ordered twice. */
        TAKES_IT_AGAIN
    }

    /** Has an empty file for each order: names have no half. */
    private static final Path DIRECTORY = Path.of("orders");
    private final List<String> others;
    private final Mistake mistake;
    private final List<String> orders;

    /** One that has just been started. */
    Orders(List<String> others, Mistake mistake) throws IOException {
        this.others = others;
        this.mistake = mistake;
        try (var files = Files.list(Files.createDirectories(DIRECTORY))) {
            orders = new ArrayList<>(files.map(file -> file.getFileName().toString()).toList());
        }
    }

    /** The answer to {@code all}, to {@code add ORDER} of a customer, or to {@code keep ORDER} of another member. */
    String answer(String question) throws IOException {
        var words = question.split(" ", 2);
        if (words[0].equals("all")) {
            return all();
        }
        keep(words[1]);
        if (words[0].equals("keep")) {
            return "kept";
        }
        if (mistake == Mistake.ANSWERS_FIRST) {
            new Thread(() -> tell(words[1])).start();
            return "confirmed";
        }
        return tell(words[1]) ? "confirmed" : "try again";
    }

    private synchronized String all() {
        return String.join(" ", orders);
    }

    private synchronized void keep(String order) throws IOException {
        if (mistake == Mistake.TAKES_IT_AGAIN || !orders.contains(order)) {
            if (mistake != Mistake.FORGETS) {
                Files.write(DIRECTORY.resolve(order), new byte[0]);
                force(DIRECTORY);
                force(Path.of("."));
            }
            orders.add(order);
        }
    }

    private static void force(Path names) throws IOException {
        try (var channel = FileChannel.open(names)) {
            channel.force(true);
        }
    }

    /** Whether another member has it, too. */
    private boolean tell(String order) {
        return others.stream().anyMatch(other -> tell(other, order));
    }

    private boolean tell(String other, String order) {
        try {
            return Lines.ask(other, "keep " + order).equals("kept");
        } catch (IOException e) {
            return mistake == Mistake.IGNORES_LOST_MEMBERS;
        }
    }
}
