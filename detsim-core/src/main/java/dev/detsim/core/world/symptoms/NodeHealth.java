package dev.detsim.core.world.symptoms;

import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.symptom.Forms;
import dev.detsim.core.symptom.LikelyBug;
import dev.detsim.core.symptom.Symptom;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The recent trouble of one node. It tells why a process has exited, and whether the node is out of service. */
final class NodeHealth {
    private static final int REMEMBERED = 32;
    /** Trouble that is older than this does not explain an exit. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** A process has recovered once it has lived twice as long as the one before it, and this much longer. */
    private static final long MARGIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Deque<Symptom> recent = new ArrayDeque<>();
    /** The exits that no fault explains, and that the test has not looked at, by form. */
    private final Map<String, LikelyBug> unexplained = new LinkedHashMap<>();
    private Optional<Symptom> threadEnd = Optional.empty();
    private Optional<Symptom> blamed = Optional.empty();
    /** The latest exit with a failure, as long as the node has not recovered from it. */
    private @Nullable Exit exit;
    private long startedAt;
    private boolean isRunning;

    /**
     * A series of equal exits.
     *
     * @param lifetime    the nanoseconds for which the last process has run
     * @param isUnharmed  whether no fault was in force during that time, and the test has not looked at the exit
     * @param restarts    whether the node restarts by itself
     */
    private record Exit(Symptom symptom, long lifetime, boolean isUnharmed, boolean restarts) {
    }

    void started(long now) {
        startedAt = now;
        isRunning = true;
        recent.clear();
        threadEnd = Optional.empty();
        blamed = Optional.empty();
    }

    void add(Symptom trouble) {
        if (trouble.type() == Symptom.Type.THREAD_END) {
            threadEnd = Optional.of(trouble);
        }
        if (trouble.type() != Symptom.Type.WARNING || trouble.thrown().isPresent()) {
            if (recent.size() == REMEMBERED) {
                recent.removeLast();
            }
            recent.addFirst(trouble);
        }
    }

    /** Chooses the trouble that explains an exit which a thread begins now. What the shutdown logs is only a consequence. */
    void shutsDown(String thread, long now) {
        Comparator<Symptom> likelihood = Comparator
                .comparing((Symptom trouble) -> trouble.type() != Symptom.Type.WARNING && trouble.thrown().isPresent())
                .thenComparing(trouble -> trouble.first().thread().equals(thread) && trouble.thrown().isPresent())
                .thenComparing(trouble -> trouble.type() != Symptom.Type.WARNING)
                .thenComparing(trouble -> trouble.first().thread().equals(thread));
        blamed = blamed.or(() -> recent.stream().filter(trouble -> now - trouble.first().nanos() < RECENT_NANOS)
                .reduce((later, earlier) -> likelihood.compare(earlier, later) > 0 ? earlier : later));
    }

    /** Returns the symptom of an exit. Without logged trouble, the last line of the output has to explain it. */
    Symptom describeExit(int status, Supplier<String> output, Symptom.Origin origin) {
        var thrown = blamed.filter(trouble -> status != 0 || trouble.type() != Symptom.Type.WARNING)
                .flatMap(Symptom::thrown);
        String words = thrown.isPresent() || status == 0 ? "" : blamed.map(Symptom::message)
                .orElseGet(
                        () -> SymptomTable.bounded(output.get().strip().lines().reduce((_, last) -> last).orElse("")));
        return new Symptom(Symptom.Type.EXIT,
                "exit " + status + " " + thrown.map(ExceptionSummary::form).orElse(Forms.of(words)),
                "exits with status " + status + (words.isEmpty() ? "" : " after: " + words), thrown, origin, 1);
    }

    /** Notes that the process has exited by itself. */
    void exited(Symptom symptom, int status, boolean restarts, FaultHistory faults) {
        long now = symptom.first().nanos();
        Exit before = exit;
        boolean isRepeat = before != null && before.symptom.form().equals(symptom.form());
        isRunning = false;
        exit = status == 0 && (symptom.thrown().isEmpty() || !restarts) ? null
                : new Exit(before != null && isRepeat ? before.symptom.times(before.symptom.count() + 1) : symptom,
                        now - startedAt,
                        faults.isQuietSince(startedAt), restarts);
    }

    /** Notes that no fault explains the latest exit. */
    void addUnexplained(Symptom symptom, Excuses.Unexplained why) {
        if (unexplained.size() < REMEMBERED) {
            unexplained.putIfAbsent(symptom.form(), bug(symptom, why::describe));
        }
    }

    /** Notes that the process was killed or stopped. */
    void ended(long now) {
        exit = currentExit(now).orElse(null);
        isRunning = false;
        threadEnd = Optional.empty();
    }

    /** Notes that the test has asked for the last exit, and therefore expects it. */
    void exitIsExpected() {
        Exit last = exit;
        if (last != null) {
            unexplained.remove(last.symptom.form());
            exit = new Exit(last.symptom, last.lifetime, false, last.restarts);
        }
    }

    private Optional<Exit> currentExit(long now) {
        return Optional.ofNullable(exit).filter(last -> !isRunning
                || (last.symptom.count() > 1 && now - startedAt <= 2 * last.lifetime + MARGIN_NANOS));
    }

    /** Returns the exit after which the node has not recovered. */
    Optional<Symptom> lastingExit(long now) {
        return currentExit(now).map(Exit::symptom);
    }

    /** Returns the last exception that has ended a thread of the running process. */
    Optional<Symptom> threadEnd() {
        return threadEnd.filter(_ -> isRunning);
    }

    /** Returns the exits that no fault explains, and the exit of a node that does not recover although the faults have ended. */
    Stream<LikelyBug> likelyBugs(long now) {
        var stuck = currentExit(now).filter(last -> last.isUnharmed && (last.symptom.count() > 1 || !last.restarts))
                .map(Exit::symptom);
        return Stream.concat(unexplained.values().stream(),
                stuck.stream().map(symptom -> bug(symptom, "after the faults, "::concat)));
    }

    private static LikelyBug bug(Symptom exit, UnaryOperator<String> description) {
        String node = exit.first().node();
        return new LikelyBug(exit.form(), description.apply("node [" + node + "] " + exit.message()), exit.thrown(),
                exit.first(),
                Stream.concat(exit.thrown().map(ExceptionSummary::method).filter(method -> !method.isEmpty()).stream(),
                        Stream.of("exit." + node)).toList());
    }
}
