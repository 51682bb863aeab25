package dev.detsim.core.world.handling;

import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.vm.SimThread;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that the tests make, and the objects that they get. The <em>closing call</em> of an object is the last call on it in the run without
 * a fault, if that is made only once and is no query. {@code AutoCloseable.close} always is one. Use this class in real mode.
 */
@SuppressWarnings("ReferenceEquality") // The program's equals and hashCode methods must not run.
final class TestCalls {
    /** Number of the latest receivers, and of the latest results, that are kept for each call site. */
    private static final int KEPT = 32;

    /** Number of calls after which a site keeps only its latest receiver and result, and needs no real mode. */
    private static final int HOT = 1_000;

    private final MainCode code;
    /** The sites with so many calls, by the hash of their text, which is a constant. */
    private final @Nullable Site[] hot = new Site[256];
    private final Map<String, Site> sites = new LinkedHashMap<>();
    /** The latest call on an object of each class that is no longer kept. It may have followed an earlier call that is. */
    private final Map<Class<?>, Long> forgotten = new HashMap<>(); // never iterated
    private long sequence;

    private static final class Site {
        final String text;
        /** Its class and line. */
        final String line;
        final String callee;
        final boolean isOfTest;
        final Deque<Use> uses = new ArrayDeque<>();
        final Deque<Result> results = new ArrayDeque<>();
        long sequence;
        @Nullable
        SimThread thread;
        int calls;
        @Nullable
        Object receiver;
        @Nullable
        Object result;

        Site(String text, MainCode code) {
            this.text = text;
            line = text.substring(0, text.indexOf(' ', text.lastIndexOf(':')));
            callee = text.substring(line.length() + 1);
            isOfTest = code.isTest(line.substring(0, line.lastIndexOf(':')));
        }
    }

    /** The latest call of one site on one object, and whether there were earlier ones. */
    private record Use(Object receiver, String callee, long sequence, boolean isRepeated) {
        boolean isClose() {
            return receiver instanceof AutoCloseable && callee.equals("close");
        }

        String key() {
            return "closes " + receiver.getClass().getName().replaceFirst("\\$(\\$|Mockito|Proxy).*", "") + "."
                    + callee;
        }
    }

    private record Result(Object object, long sequence) {
    }

    TestCalls(MainCode code) {
        this.code = code;
    }

    /** Notes a call, and returns whether a test makes it. A build can compile main code and tests into one directory. */
    boolean add(SimThread thread, @Nullable Object receiver, String text) {
        Site site = sites.computeIfAbsent(text, _ -> new Site(text, code));
        if (++site.calls >= HOT || !site.isOfTest) {
            hot[text.hashCode() & (hot.length - 1)] = site;
        }
        if (site.isOfTest) {
            site.sequence = ++sequence;
            site.thread = thread;
            if (receiver != null && !site.callee.endsWith("?")) {
                boolean isRepeated = site.uses.removeIf(use -> use.receiver == receiver);
                if (site.uses.size() == KEPT) {
                    forgotten.merge(site.uses.getFirst().receiver.getClass(), site.uses.getFirst().sequence, Math::max);
                }
                keep(site.uses, new Use(receiver, site.callee, sequence, isRepeated));
            }
        }
        return site.isOfTest;
    }

    private @Nullable Site hot(String text) {
        Site site = hot[text.hashCode() & (hot.length - 1)];
        return site != null && site.text == text ? site : null;
    }

    /** Notes a call if its site is hot, and returns whether it is. Call it in any mode. */
    boolean addIfHot(@Nullable SimThread thread, @Nullable Object receiver, String text) {
        Site site = hot(text);
        if (site != null && site.isOfTest) {
            site.sequence = ++sequence;
            site.thread = thread;
            site.receiver = receiver;
        }
        return site != null;
    }

    /** Does the same for the result of a call. */
    boolean gotIfHot(Object result, String text) {
        Site site = hot(text);
        if (site != null && site.isOfTest) {
            site.result = result;
        }
        return site != null;
    }

    /** Notes the result of a call. */
    void got(Object result, String text) {
        Site site = sites.get(text);
        if (site != null && site.isOfTest && (site.results.isEmpty() || site.results.getLast().object != result)) {
            keep(site.results, new Result(result, site.sequence));
        }
    }

    private static <T> void keep(Deque<T> latest, T next) {
        if (latest.size() == KEPT) {
            latest.removeFirst();
        }
        latest.addLast(next);
    }

    /** Returns the number of calls so far. */
    long sequence() {
        return sequence;
    }

    /** Returns the number of the call of a test that a thread is in; 0 in the background, and empty if that call was not observed. */
    Optional<Long> callOf(SimThread thread, OwnStack stack) {
        if (stack.callers().isEmpty()) {
            return Optional.of(0L);
        }
        String line = stack.callers().getFirst().getClassName() + ":" + stack.callers().getFirst().getLineNumber();
        return sites.values().stream().filter(site -> site.thread == thread && site.line.equals(line))
                .map(site -> site.sequence).max(Comparator.naturalOrder());
    }

    private Stream<Use> uses() {
        return sites.values().stream().flatMap(site -> site.uses.stream());
    }

    /** Returns the objects that the tests have got or used. What a fake has created for the failed call, such as a connection, is that call's. */
    List<Object> held(ErrorPath error) {
        long call = error.testCall.filter(own -> own > 0).orElse(error.sequence);
        return held(result -> result.sequence <= call || result.sequence > error.sequence);
    }

    /** Returns the objects that the tests have got or used in a run without a fault. */
    List<Object> held() {
        return held(_ -> true);
    }

    private List<Object> held(Predicate<Result> counts) {
        var results =
                sites.values().stream().flatMap(site -> site.results.stream()).filter(counts).map(Result::object);
        var latest = sites.values().stream()
                .flatMap(site -> Stream.concat(Stream.ofNullable(site.receiver), Stream.ofNullable(site.result)));
        return Stream.of(uses().map(Use::receiver), results, latest).flatMap(objects -> objects).toList();
    }

    /** Returns the keys of the closing calls, in a run without a fault. */
    Stream<String> closingKeys() {
        var byClass = new LinkedHashMap<String, List<Use>>();
        uses().forEach(
                use -> byClass.computeIfAbsent(use.receiver.getClass().getName(), _ -> new ArrayList<>()).add(use));
        return byClass.values().stream()
                .flatMap(ofClass -> ofClass.stream().filter(use -> mayClose(use) && isClosing(use, ofClass)))
                .map(Use::key);
    }

    /** The JDK's classes other than executors have nothing to close but through {@code close}. */
    private static boolean mayClose(Use use) {
        return use.receiver instanceof Executor || ProgramFrames.isOfProgram(use.receiver.getClass().getName());
    }

    private boolean isClosing(Use last, List<Use> all) {
        return !last.isRepeated && last.sequence > forgotten.getOrDefault(last.receiver.getClass(), 0L)
                && sites.values().stream().noneMatch(site -> site.calls >= HOT && site.sequence > last.sequence
                        && site.receiver != null && site.receiver.getClass() == last.receiver.getClass())
                && all.stream().noneMatch(other -> other != last && other.receiver == last.receiver
                        && (other.sequence > last.sequence || other.callee.equals(last.callee)));
    }

    /** Returns the objects that have had their closing call. The call that has failed counts only if it is {@code close}. */
    List<Object> closed(Predicate<String> isUsual, long failedCall) {
        return closingCalls(isUsual, failedCall).map(Use::receiver).toList();
    }

    /** Returns the number of the latest such call, or 0. */
    long lastClosingCall(Predicate<String> isUsual, long failedCall) {
        return closingCalls(isUsual, failedCall).mapToLong(Use::sequence).max().orElse(0);
    }

    private Stream<Use> closingCalls(Predicate<String> isUsual, long failedCall) {
        return uses().filter(
                use -> use.isClose() || (use.sequence != failedCall && mayClose(use) && isUsual.test(use.key())));
    }
}
