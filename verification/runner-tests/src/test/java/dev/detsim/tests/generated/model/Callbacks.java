package dev.detsim.tests.generated.model;

import java.util.List;

/** Generates uses of an atomic variable or a concurrent collection that changes only after a function of the program has returned. */
final class Callbacks {
    /** A field, a call whose function starts with the statement {@code %s}, and a test of whether that call has had its effect. */
    private record Update(String field, String call, String isDone) {
    }

    private Callbacks() {
    }

    /** One thread makes the call, whose function writes a field. {@link Slot#COUNT} is set by the call's own effect. */
    static Synchronizer update(Generator g) {
        var update = g.oneOf(ofAtomic(g), ofMap(g), ofCollection(g));
        var run = Code.test("!isClaimed.getAndSet(true)", s -> s.getAndSet(Slot.OWNER, 1) == 0)
                .onSuccess(new Code("shared." + update.call().replace("%s", "x = 4;") + "; ",
                        List.of(Step.always(s -> s.set(Slot.X, 4)), Step.always(s -> s.set(Slot.COUNT, 1)))));
        return new Synchronizer("final AtomicBoolean isClaimed = new AtomicBoolean(); final " + update.field() + ";",
                () -> g.oneOf(run, g.access().then(Code.test(update.isDone(), s -> s.is(Slot.COUNT)))));
    }

    private static Update ofAtomic(Generator g) {
        return new Update(
                "%1$s shared = new %1$s(0)"
                        .formatted(g.oneOf("AtomicInteger", "AtomicLong", "AtomicReference<Integer>")),
                g.oneOf("updateAndGet(_ -> { %s return 1; })", "getAndAccumulate(1, (_, _) -> { %s return 1; })"),
                "shared.get() == 1");
    }

    private static Update ofMap(Generator g) {
        return new Update(
                "java.util.Map<Integer, Integer> shared = new %s<>()"
                        .formatted(g.oneOf("ConcurrentHashMap", "ConcurrentSkipListMap")),
                g.oneOf("computeIfAbsent(1, _ -> { %s return 1; })", "compute(1, (_, _) -> { %s return 1; })"),
                "shared.containsKey(1)");
    }

    private static Update ofCollection(Generator g) {
        return new Update("java.util.Collection<Integer> shared = new %s<>(java.util.List.of(1))".formatted(
                g.oneOf("CopyOnWriteArrayList", "ConcurrentLinkedQueue", "ConcurrentSkipListSet", "LinkedBlockingQueue",
                        "LinkedTransferQueue")),
                "removeIf(_ -> { %s return true; })", "shared.isEmpty()");
    }
}
