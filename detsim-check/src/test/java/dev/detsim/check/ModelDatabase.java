package dev.detsim.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A database with optimistic concurrency control, whose clients sometimes get no answer. At the two weakest levels, no transaction conflicts. */
final class ModelDatabase {
    private static final int CLIENTS = 5;
    private static final int KEYS = 4;
    /** The number of transactions after which the clients move on to other lists, which keeps the lists short. */
    private static final int GENERATION = 50;

    private final History<Transaction, List<List<Long>>> history = new History<>(new Ticks());
    private final Map<String, List<Long>> committed = new HashMap<>();
    private final Isolation level;
    private final SplittableRandom random;
    private long nextValue;

    private record Running(Transaction input, Invocation<Transaction, List<List<Long>>> invocation,
            Map<String, List<Long>> snapshot) {
    }

    private ModelDatabase(Isolation level, long seed) {
        this.level = level;
        random = new SplittableRandom(seed);
    }

    static History<Transaction, List<List<Long>>> history(Isolation level, long seed, int transactions) {
        var database = new ModelDatabase(level, seed);
        var running = new ArrayList<Running>();
        for (int i = 0; i < transactions; i++) {
            running.add(database.begin(i));
            if (running.size() == CLIENTS) {
                database.end(running.remove(database.random.nextInt(CLIENTS)));
            }
        }
        return database.history;
    }

    private Running begin(int number) {
        var input = new Transaction(IntStream.range(0, 1 + random.nextInt(4)).<Transaction.Step>mapToObj(_ -> {
            String key = "k" + (number / GENERATION + random.nextInt(KEYS));
            return random.nextBoolean() ? new Transaction.Read(key) : new Transaction.Append(key, nextValue++);
        }).toList());
        var snapshot = new HashMap<String, List<Long>>();
        input.steps().forEach(step -> snapshot.put(step.key(), latest(step.key())));
        return new Running(input, history.invoke("c" + number % CLIENTS, input), snapshot);
    }

    private List<Long> latest(String key) {
        return committed.getOrDefault(key, List.of());
    }

    private void end(Running transaction) {
        var written = new HashMap<String, List<Long>>();
        var results = new ArrayList<List<Long>>();
        boolean conflicts = false;
        for (var step : transaction.input.steps()) {
            var old = transaction.snapshot.getOrDefault(step.key(), List.of());
            boolean isAppend = step instanceof Transaction.Append;
            conflicts |=
                    (level.isSerializable() || (level.hasSnapshots() && isAppend)) && !old.equals(latest(step.key()));
            var list = new ArrayList<>(
                    written.getOrDefault(step.key(), isAppend && !level.hasSnapshots() ? latest(step.key()) : old));
            if (step instanceof Transaction.Append append) {
                list.add(append.value());
                written.put(step.key(), list);
            } else {
                results.add(list);
            }
        }
        if (!conflicts) {
            committed.putAll(written);
        }
        if (random.nextInt(10) == 0) {
            transaction.invocation.unknown();
        } else if (conflicts) {
            transaction.invocation.fail();
        } else {
            transaction.invocation.ok(results);
        }
    }
}
