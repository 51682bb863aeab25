package dev.detsim.core.world.handling;

import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.handling.Resource.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds what a fault has left behind, and the run without it does not. A resource that the failed call has opened is a leak if no caller can
 * reach it. Any other one also needs a test that has made its {@linkplain TestCalls closing calls}. Use this class in real mode.
 */
@SuppressWarnings("ReferenceEquality")
final class LeakOracle {
    private static final String KEEPS = "keeps ";

    final Resources resources;
    final HeldLocks locks;

    private final MainCode code;
    private final Threads threads;
    private final TestCalls tests;
    private final Predicate<String> isUsual;
    private List<Resource> leaks = List.of();
    private boolean hasClosedAll;

    LeakOracle(MainCode code, Threads threads, TestCalls tests, Predicate<String> isUsual) {
        this.code = code;
        this.threads = threads;
        this.tests = tests;
        this.isUsual = isUsual;
        resources = new Resources(tests);
        locks = new HeldLocks(code, tests);
    }

    private List<Resource> left(Optional<ErrorPath> error) {
        return Stream.concat(resources.list().stream(), locks.list(error)).toList();
    }

    /** Returns the keys that describe the end of a run without a fault. */
    Stream<String> keys() {
        var left = left(Optional.empty());
        return Stream.of(resources.keys(left), keptKeys(left), tests.closingKeys()).flatMap(keys -> keys);
    }

    /** Returns a key for each place whose open sockets can all be reached, as those in a pool can. */
    private Stream<String> keptKeys(List<Resource> left) {
        var open = left.stream().filter(resource -> resource.kind.isSocket()).toList();
        var lost = new ArrayList<>(open);
        lost.removeAll(new Reachability(threads).byCallers(tests.held(), List.of(), open));
        var losing = lost.stream().map(Resource::key).toList();
        return open.stream().map(Resource::key).filter(key -> !losing.contains(key)).map(KEEPS::concat);
    }

    /** Returns the resources that may be leaks, before it is known which ones can be reached. Those of the failed call come first. */
    List<Resource> candidates(ErrorPath error, boolean hasPassed) {
        var left = left(Optional.of(error));
        // A lasting error can also hit the closing calls. Their own cases show what they then leave.
        boolean mayHaveClosed = hasPassed
                || (error.planned.isOnce() && !tests.closed(isUsual, error.testCall.orElse(0L)).isEmpty());
        var isSurplus = Resources.surplusOf(left, isUsual);
        var own = left.stream().filter(resource -> isOfFailedCall(resource, error))
                .filter(resource -> isSurplus.test(resource) || isLostWithItsCall(resource, error));
        var others = left.stream()
                .filter(resource -> mayHaveClosed && !resource.kind.isHold() && !isOfFailedCall(resource, error))
                .filter(isSurplus);
        return Stream.concat(own, others).toList();
    }

    private static boolean isOfFailedCall(Resource resource, ErrorPath error) {
        return resource.thread == error.thread && resource.ownerAt(error.stack).isPresent()
                && error.testCall.filter(call -> resource.sequence >= call).isPresent();
    }

    /** A test that has ended early may leave no more than usual, because it has opened less. A place may also lose a socket that it usually keeps. */
    private boolean isLostWithItsCall(Resource resource, ErrorPath error) {
        return !resource.kind.isOftenKept() && error.hasLeftMainCode()
                && (!isUsual.test(resource.key()) || isUsual.test(KEEPS + resource.key()));
    }

    /** Finds the leaks, and returns whether a thread is among them. An idle thread of a pool may yet end by itself. */
    boolean look(ErrorPath error, boolean hasPassed) {
        var lost = new ArrayList<>(candidates(error, hasPassed));
        Map<Integer, OwnStack> stacks = new HashMap<>(); // never iterated
        lost.removeIf(resource -> isInUse(resource, error,
                thread -> stacks.computeIfAbsent(thread.number, _ -> code.of(thread))));
        var closed = tests.closed(isUsual, error.testCall.orElse(0L));
        var held = tests.held(error);
        var reachability = new Reachability(threads);
        // A pool and a thread-local variable still refer to the transaction that a failed call has left, but neither will end it.
        var abandoned = new ArrayList<>(lost.stream().filter(
                resource -> resource.isInTransaction() && isOfFailedCall(resource, error) && error.hasLeftMainCode())
                .toList());
        abandoned.removeAll(reachability.outsideOfPools(held, abandoned));
        // A client or a pool may keep a connection for its next request, until the test calls close on its owner.
        lost.removeAll(reachability.byCallers(held, tests.closed(_ -> false, 0),
                lost.stream().filter(resource -> resource.kind == Kind.LIBRARY_SOCKET).toList()));
        // A test that leaves some resources in any case has not closed its objects.
        var keptKinds = lost.stream().map(resource -> resource.kind).distinct()
                .filter(kind -> !kind.isHold() && !kind.isOftenKept() && Resources.usualCount(kind, isUsual) > 0)
                .toList();
        var kept = lost.stream().filter(resource -> keptKinds.contains(resource.kind)).toList();
        lost.removeAll(reachability.byCallers(held, List.of(), kept));
        hasClosedAll = hasPassed && !error.hasReachedTest;
        lost.removeAll(reachability.byCallers(held, hasClosedAll ? held : closed,
                lost.stream().filter(resource -> !resource.kind.isHold()).toList()));
        var others = lost.stream().filter(resource -> !isOfFailedCall(resource, error) && !hasClosedAll).toList();
        var ofClosed = reachability.from(closed, others);
        // The only call on a factory looks like a closing call, but has opened the resource.
        long lastClosing = tests.lastClosingCall(isUsual, error.testCall.orElse(0L));
        lost.removeIf(resource -> others.contains(resource)
                && (!ofClosed.contains(resource) || resource.sequence >= lastClosing));
        lost.removeAll(abandoned);
        lost.addAll(abandoned);
        // If only some of them are too many, those from an unusual place are the ones.
        var unusual = lost.stream().filter(resource -> !isUsual.test(resource.key()) || isOfFailedCall(resource, error))
                .toList();
        leaks = unusual.isEmpty() ? lost : unusual;
        return leaks.stream().anyMatch(resource -> resource.kind == Kind.THREAD);
    }

    /** A local variable may hold a resource while the method that has opened it runs, or while a thread waits for a socket. */
    private boolean isInUse(Resource resource, ErrorPath error, Function<SimThread, OwnStack> stackOf) {
        var running = stackOf.apply(resource.thread).own();
        var owners = isOfFailedCall(resource, error) ? resource.ownerAt(error.stack).stream().toList()
                : resource.stack.main();
        return (resource.kind != Kind.THREAD
                && owners.stream()
                        .anyMatch(owner -> running.stream().anyMatch(now -> OwnStack.isSameMethod(now, owner))))
                || (resource.kind.isSocket() && threads.list().stream()
                        .anyMatch(thread -> thread.awaitsDevice && thread.number > resource.thread.number
                                && stackOf.apply(thread).hasOnlyMain()
                                && !stackOf.apply(thread).jdkCall().endsWith("accept")));
    }

    /** Reports the leaks that are still there. */
    void judge(ErrorPath error, Verdicts verdicts) {
        var left = resources.list();
        for (Resource resource : leaks) {
            var place = resource.ownerAt(error.stack).filter(_ -> isOfFailedCall(resource, error))
                    .orElseGet(() -> closerOf(resource, error));
            String origin = Verdicts.frames(resource.stack.main());
            if (resource.kind.isHold()) {
                // A call that has returned may hold a lock for a later call, which a failing test has not reached.
                boolean isCertain = error.hasLeftMainCode() || hasClosedAll || error.stack.callers().isEmpty();
                verdicts.add(HandlingOracle.LOCK, resource.what.equals("lock") && isCertain, place,
                        "the thread [%s] never releases the %s. It was acquired at %s".formatted(error.thread.name(),
                                resource.what, origin));
            } else if (left.contains(resource) && resource.kind.isOftenKept()) {
                verdicts.add(HandlingOracle.LEFTOVER, false, place,
                        "the %s is still there at the end. It was created at %s".formatted(resource.text(), origin));
            } else if (left.contains(resource)) {
                verdicts.add(HandlingOracle.LEAK, true, place,
                        "the %s is never closed. It was opened at %s".formatted(resource.text(), origin));
            }
        }
    }

    /**
     * Returns the place for a resource that the failed call has not opened. Its own class usually closes it: in the call that has thrown, or in
     * one that has hidden the error. If neither has happened, only the resource tells one such leak from another.
     */
    private StackTraceElement closerOf(Resource resource, ErrorPath error) {
        boolean isInLaterCall = error.hasReachedCaller() && resource.sequence < error.testCall.orElse(0L);
        var frames = resource.kind.isOftenKept() ? List.<StackTraceElement>of()
                : isInLaterCall ? error.stack.main().reversed()
                        : hasClosedAll ? error.stack.main() : List.<StackTraceElement>of();
        return frames.stream().filter(frame -> resource.stack.main().stream()
                .anyMatch(opener -> opener.getClassName().equals(frame.getClassName()))).findFirst()
                .orElseGet(resource.stack::place);
    }
}
