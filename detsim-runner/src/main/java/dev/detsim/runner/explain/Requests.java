package dev.detsim.runner.explain;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.trace.TraceEvent;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the commands, statements and HTTP requests that have touched what a failed check read, and those that delayed writes carry.
 *
 * <p>Which answer an assertion uses is not visible, so it is guessed from the latest reads and the failure's message. If the tables of the last query are
 * unknown, the report says that the statement was not understood. The section is left out if the timeline has the same rows, and no race precedes them.
 */
public final class Requests {
    /** The check has read one of this many last requests. */
    private static final int LAST = 8;
    /** Maximum number of requests that are shown for one resource. */
    private static final int MOST = 6;
    private static final Pattern WRITE = Pattern.compile("\\.(write\\w*|flush|print\\w*|send)$");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]++(?:[._-][\\p{L}\\p{N}]++)*+");

    private final List<TraceEvent> events;

    /**
     * The requests for one resource.
     *
     * @param events the latest ones in the order of time, ending with the read
     */
    public record Trail(String resource, List<TraceEvent> events) {
        /** Returns the heading of its section in a report. */
        public String heading() {
            return resource.isEmpty()
                    ? "The last statement was not understood, so the requests that touched its data are unknown:"
                    : "Requests that touched [" + resource + "], up to its last read:";
        }
    }

    private record Entry(int index, Request request) {
    }

    /** Creates the search in a history that ends with its failure. */
    public Requests(List<TraceEvent> events) {
        this.events = events;
    }

    /** Returns a trail for the last read in each protocol. It prefers a read whose result the failure's message quotes. */
    public List<Trail> touchingReads(String message) {
        var words = wordsOf(message).collect(Collectors.toSet());
        var all = IntStream.range(0, events.size()).boxed()
                .flatMap(index -> Request.of(events.get(index)).map(request -> new Entry(index, request)).stream())
                .toList().reversed();
        Comparator<Entry> quotedFirst =
                Comparator.comparing(read -> wordsOf(read.request.result()).noneMatch(words::contains));
        var protocols = EnumSet.noneOf(Request.Protocol.class);
        var notUnderstood = all.stream().limit(1).filter(last -> last.request.resource().isEmpty())
                .map(last -> new Trail("", List.of(events.get(last.index))));
        var trails = all.stream().filter(read -> !read.request.resource().isEmpty()).limit(LAST)
                .filter(read -> read.request.isRead()).sorted(quotedFirst)
                .filter(read -> protocols.add(read.request.protocol())).map(read -> trail(read, all))
                .filter(trail -> trail.events.size() > 1);
        return Stream.concat(trails, notUnderstood).toList();
    }

    private static Stream<String> wordsOf(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }

    /** Of requests that repeat at once, as those of a polling check do, the last stands for all. Reads give way to writes. */
    private Trail trail(Entry read, List<Entry> latestFirst) {
        var related = latestFirst.stream()
                .filter(other -> other.index <= read.index && read.request.isTouchedBy(other.request)).toList();
        var distinct = IntStream.range(0, related.size())
                .filter(i -> i == 0 || !text(related.get(i)).equals(text(related.get(i - 1)))
                        || !related.get(i).request.isRead())
                .mapToObj(related::get);
        Comparator<Entry> relevance = Comparator.comparing((Entry other) -> other.index != read.index)
                .thenComparing(other -> !read.request.sharesValue(other.request))
                .thenComparing(other -> other.request.isRead() && other.request.protocol() != Request.Protocol.COMMAND);
        return new Trail(read.request.resource(),
                distinct.sorted(relevance).limit(MOST).map(Entry::index).sorted().map(events::get).toList());
    }

    private String text(Entry entry) {
        return events.get(entry.index).payload().text();
    }

    /** Returns the message that a thread sends when its delay or preemption in a write is over. The event may be from a similar run. */
    public Optional<String> carriedBy(TraceEvent interruption) {
        var location = interruption.interruption().filter(where -> isWrite(where.jdkCall()));
        return IntStream.range(0, events.size()).boxed()
                .filter(index -> location.isPresent() && events.get(index).place().equals(interruption.place())
                        && events.get(index).interruption().flatMap(Location::frame).equals(location.get().frame())
                        && events.get(index).interruption().isPresent())
                .min(Comparator.comparingLong(index -> Math.abs(events.get(index).step() - interruption.step())))
                .filter(index -> !mayHaveSent(index))
                .flatMap(index -> nextMessage(events.subList(index, events.size()).stream(), interruption.place()));
    }

    /** A thread can also be interrupted in a write after its bytes have left. The next message then belongs to another write. */
    private boolean mayHaveSent(int interruption) {
        var own = events.get(interruption);
        return events.subList(0, interruption).reversed().stream().takeWhile(event -> event.step() == own.step())
                .anyMatch(event -> event.place().equals(own.place()) && event.kind() == Kind.NETWORK);
    }

    /** Returns the message that a thread is about to write, in or after a step. */
    public Optional<String> carriedBy(ThreadStack writer, long fromStep) {
        return !isWrite(writer.action()) ? Optional.empty()
                : nextMessage(events.stream().filter(event -> event.step() >= fromStep), writer.place());
    }

    private static boolean isWrite(Optional<String> call) {
        return call.filter(WRITE.asPredicate()).isPresent();
    }

    private static Optional<String> nextMessage(Stream<TraceEvent> later, String place) {
        return later.filter(event -> event.place().equals(place) && (event.isProgress() || event.kind() == Kind.OUTPUT))
                .findFirst()
                .flatMap(event -> event.payload() instanceof Payload.Message message && message.isSent()
                        ? Optional.of(message.summary()) : Optional.empty());
    }
}
