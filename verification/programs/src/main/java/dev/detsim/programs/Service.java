package dev.detsim.programs;

import java.io.Closeable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A program of several machines: servers, and a client that asks them. As a {@link Program} it runs in one process, where nothing
 * fails.
 */
public interface Service extends Program {
    /** How many questions a run asks. */
    int QUESTIONS = 4;

    /** Between an attempt that failed and the next one. */
    int PAUSE_MILLIS = 100;

    /** Maximum number of attempts where nothing fails, so that a broken program does not hang its test. */
    int ATTEMPTS = 600;

    /** How many servers it takes. */
    int servers();

    /** Starts the server of this machine. It serves until it is closed, or its process ends. */
    AutoCloseable serve(Machine machine) throws Exception;

    /** A client of these hosts. */
    Client connect(List<String> hosts) throws Exception;

    @Override
    default String run(long seed) throws Exception {
        List<String> hosts = Loopback.hosts(servers());
        List<AutoCloseable> open = new ArrayList<>();
        try (Disk disk = Disk.empty()) {
            for (int i = 0; i < hosts.size(); i++) {
                open.add(serve(new Machine(i, hosts, disk.file(hosts.get(i)))));
            }
            Client client = connect(hosts);
            open.addFirst(client);
            List<String> answers = new ArrayList<>();
            for (int i = 0; i < QUESTIONS; i++) {
                answers.add(client.insist(seed + i, ATTEMPTS));
            }
            for (AutoCloseable each : open) {
                each.close();
            }
            return answers.toString();
        }
    }

    /** Whom to ask where each server knows all answers: they take turns. */
    static String turn(List<String> hosts, long question) {
        return hosts.get((int) (question % hosts.size()));
    }

    /**
     * One of the machines.
     *
     * @param number its number
     * @param hosts  the names of all, by number
     * @param disk   where it keeps what it writes
     */
    record Machine(int number, List<String> hosts, Path disk) {
        String host() {
            return hosts.get(number);
        }
    }

    /** Whoever asks the servers. */
    interface Client extends Closeable {
        /** The answer depends on the question alone, however often it was asked before. Fails if there is none within some seconds. */
        String ask(long question) throws Exception;

        /** Asks until there is an answer. */
        default String insist(long question) throws InterruptedException {
            return insist(question, Long.MAX_VALUE);
        }

        /** Asks until there is an answer, and fails after this many attempts. */
        default String insist(long question, long attempts) throws InterruptedException {
            for (long attempt = 1;; attempt++) {
                try {
                    return ask(question);
                } catch (Exception noAnswerYet) {
                    if (attempt == attempts) {
                        throw new IllegalStateException("no answer in " + attempts + " attempts", noAnswerYet);
                    }
                    Thread.sleep(PAUSE_MILLIS);
                }
            }
        }
    }
}
