package dev.detsim.check.oracle;

import dev.detsim.check.History;
import dev.detsim.check.oracle.Op.Ending;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** Builds a history in which the operations of different clients overlap at random. */
final class Script<I, O> {
    static final List<String> CLIENTS = List.of("a", "b", "c", "d");

    final History<I, O> history = new History<>(InstantSource.fixed(Instant.EPOCH));
    private final List<Op<I, O>> ops = new ArrayList<>();
    private final Map<String, Runnable> running = new TreeMap<>();
    private final Random random;
    private int time;

    Script(Random random) {
        this.random = random;
    }

    String anyClient() {
        return CLIENTS.get(random.nextInt(CLIENTS.size()));
    }

    Ending anyEnding() {
        return random.nextInt(10) < 7 ? Ending.OK : random.nextInt(3) > 0 ? Ending.UNKNOWN : Ending.FAILED;
    }

    /** Chooses whether an operation takes effect. Now and then, the choice contradicts its ending. */
    boolean takesEffect(Ending ending) {
        return ending == Ending.UNKNOWN ? random.nextInt(3) > 0 : (ending == Ending.OK) == (random.nextInt(16) > 0);
    }

    /** Starts an operation of any client, and returns whether it takes effect. */
    boolean add(I input, O output) {
        var ending = anyEnding();
        add(anyClient(), input, output, ending);
        return takesEffect(ending);
    }

    void add(String client, I input, O output, Ending ending) {
        while (random.nextBoolean()) {
            end(anyClient());
        }
        end(client);
        int start = time++;
        var invocation = history.invoke(client, input);
        running.put(client, () -> {
            ops.add(new Op<>(client, input, output, ending, start, ending == Ending.OK ? time++ : Integer.MAX_VALUE));
            switch (ending) {
                case OK -> invocation.ok(output);
                case UNKNOWN -> invocation.unknown();
                case FAILED -> invocation.fail();
            }
        });
    }

    private void end(String client) {
        Optional.ofNullable(running.remove(client)).ifPresent(Runnable::run);
    }

    /** Ends the running operations, and returns all operations in the order of their starts. */
    List<Op<I, O>> finish() {
        while (!running.isEmpty()) {
            end(anyClient());
        }
        return ops.stream().sorted(Comparator.comparingInt(Op::start)).toList();
    }

    /** Returns a copy. One in {@code odds} has a missing, repeated, moved or arbitrary number. */
    List<Long> damaged(List<Long> numbers, int odds) {
        var copy = new ArrayList<>(numbers);
        if (!copy.isEmpty() && random.nextInt(odds) == 0) {
            int index = random.nextInt(copy.size());
            switch (random.nextInt(6)) {
                case 0 -> copy.add(copy.get(index));
                case 1 -> copy.add(index, random.nextLong(8));
                case 2, 3 -> copy.remove(index);
                default -> Collections.swap(copy, index, random.nextInt(copy.size()));
            }
        }
        return copy;
    }
}
