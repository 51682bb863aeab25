package dev.detsim.tests.generated.model;

import java.util.List;

/** Generates uses of the queues and futures through which threads pass values. */
final class Handoffs {
    private Handoffs() {
    }

    static Synchronizer blockingQueue(Generator g) {
        var item = new Acquisition(Acquisition.Order.UNSPECIFIED, s -> s.is(Slot.ITEMS), s -> s.poll(Slot.ITEMS),
                _ -> true);
        var space = new Acquisition(Acquisition.Order.UNSPECIFIED, s -> !s.is(Slot.ITEMS),
                s -> s.enqueue(Slot.ITEMS).size(Slot.ITEMS), _ -> true);
        return new Synchronizer(
                "final BlockingQueue<Integer> queue = new %s<>(1);"
                        .formatted(g.oneOf("ArrayBlockingQueue", "LinkedBlockingQueue")),
                () -> g.oneOf(item.interruptible("r = queue.take()"), item.attempt("orZero(queue.poll())"),
                        item.timed("r = orZero(queue.poll(1, MILLISECONDS))"),
                        space.interruptible("queue.put(" + g.thread() + ")"),
                        space.attempt("queue.offer(" + g.thread() + ") ? 1 : 0"),
                        Code.number("queue.size()", s -> s.size(Slot.ITEMS))));
    }

    /** An offer stores its item in {@link Slot#SAVED} of the first waiting thread. */
    static Synchronizer synchronousQueue(Generator g) {
        var take = Code.call("r = queue.take()",
                Step.when(s -> s.is(Slot.INTERRUPTED), s -> s.throwsInterrupted().skip(1))
                        .or(Freedom.NONE, s -> !s.is(Slot.INTERRUPTED),
                                s -> s.enqueue(Slot.WAITERS).set(Slot.WAITING, State.AFTER_SPINNING)),
                Step.when(s -> s.is(Slot.SAVED), s -> s.returns(s.getAndSet(Slot.SAVED, 0)))
                        .or(Freedom.NONE, s -> !s.is(Slot.SAVED) && s.is(Slot.INTERRUPTED),
                                s -> s.leave(Slot.WAITERS).throwsInterrupted()));
        return new Synchronizer("final BlockingQueue<Integer> queue = new SynchronousQueue<>(true);", () -> g.oneOf(
                take,
                Code.test("queue.offer(" + g.thread() + ")",
                        s -> s.is(Slot.WAITERS) && s.of(s.poll(Slot.WAITERS)).getAndSet(Slot.SAVED, s.thread) == 0)));
    }

    /** The first call runs a task that writes a field, and then returns or throws. {@link Slot#COUNT} is the result of {@code get}. */
    static Synchronizer future(Generator g) {
        int result = g.oneOf(1, 1, State.THROWN);
        var task = "{ x = 4; %s }".formatted(result == 1 ? "return 1;" : "throw new ArithmeticException();");
        var fields = g.oneOf(
                "final FutureTask<Integer> future = new FutureTask<>(() -> %s); void start() { future.run(); }",
                "final ForkJoinTask<Integer> future = ForkJoinTask.adapt((Callable<Integer>) () -> %s); void start() { future.quietlyInvoke(); }",
                "final CompletableFuture<Integer> future = new CompletableFuture<>(); void start() { future.completeAsync(() -> %s, Runnable::run); }",
                "final CompletableFuture<Integer> first = new CompletableFuture<>(), future = first.thenApply(_ -> %s); void start() { first.complete(0); }");
        var run = Code.test("!isClaimed.getAndSet(true)", s -> s.getAndSet(Slot.OWNER, 1) == 0)
                .onSuccess(new Code("start(); ",
                        List.of(Step.always(s -> s.set(Slot.X, 4)), Step.always(s -> s.set(Slot.COUNT, result)))));
        // Only one thread waits for a ForkJoinTask, because the JDK's behavior with several waiters differs from the model.
        var get = Acquisition.ofEvent(s -> s.is(Slot.COUNT), s -> s.get(Slot.COUNT)).interruptible("r = future.get()");
        return new Synchronizer("final AtomicBoolean isClaimed = new AtomicBoolean(); " + fields.replace("%s", task),
                () -> g.oneOf(run, run, g.access().then(Code.test("future.isDone()", s -> s.is(Slot.COUNT))),
                        fields.contains("ForkJoinTask") && g.thread() > 1 ? run : get));
    }
}
