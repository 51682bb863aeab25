package dev.detsim.net.model.rule;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A packet on its way from one host to another, as a rule sees it.
 *
 * @param begin    when it sets out, in nanoseconds
 * @param from     number of the host that sends it
 * @param to       number of the host that it is for; -1 if there is none at that address
 * @param source   address and port of the socket that sends it
 * @param target   address and port that it is for
 * @param length   bytes of data in it; 0 for a bare acknowledgement
 * @param datagram whether it is UDP's, or a message's, which nobody sends again
 * @param message  the object that is sent without a socket, or null
 * @param fragments the number of IP packets that it travels in
 * @param answers  what the test's filters have said about it
 */
public record Journey(long begin, int from, int to, InetSocketAddress source, InetSocketAddress target, int length,
        boolean datagram, @Nullable Object message, int fragments, List<Answer> answers) {
    /** Creates a packet that no filter has seen. */
    public Journey(long begin, int from, int to, InetSocketAddress source, InetSocketAddress target, int length,
            boolean datagram, @Nullable Object message, int fragments) {
        this(begin, from, to, source, target, length, datagram, message, fragments, new ArrayList<>());
    }

    /** Returns whether a filter selects this packet. A filter may count packets, so it is asked only once. */
    public boolean matches(Predicate<Journey> filter) {
        for (int i = 0; i < answers.size(); i++) {
            if (answers.get(i).filter == filter) {
                return answers.get(i).matches;
            }
        }
        boolean matches = filter.test(this);
        answers.add(new Answer(filter, matches));
        return matches;
    }

    /** Whether a filter has selected a packet. */
    public record Answer(Predicate<Journey> filter, boolean matches) {
    }
}
