package dev.detsim.check.oracle;

import dev.detsim.check.CounterChecker;
import dev.detsim.check.CounterOp;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Histories of a counter, and the definition of a valid one. */
final class CounterOracle {

    private CounterOracle() {
    }

    /** If every add is 1, the guarantee is linearizability. */
    static Comparison increments(Random random) {
        var script = generate(random, 1, 1);
        var ops = script.finish();
        boolean isValid = Orders.exists(ops, Op::precedes, 0L, (sum, op) -> op.input() instanceof CounterOp.Add
                ? List.of(sum + 1) : Orders.onlyIf(op.mayReturn(sum), sum));
        return new Comparison(ops, isValid, CounterChecker.check(script.history));
    }

    static Comparison anyDeltas(Random random) {
        var script = generate(random, random.nextBoolean() ? 1 : -3, 4);
        var ops = script.finish();
        var adds = ops.stream().filter(op -> op.input() instanceof CounterOp.Add && !op.isFailed()).toList();
        var reads = ops.stream().filter(op -> op.input() instanceof CounterOp.Read && op.isOk()).toList();
        return new Comparison(ops, explains(adds, reads, List.of()), CounterChecker.check(script.history));
    }

    /** Tries each set of adds for the next read. {@code chosen} has the sets of the reads so far. */
    private static boolean explains(List<Op<CounterOp, Long>> adds, List<Op<CounterOp, Long>> reads,
            List<List<Op<CounterOp, Long>>> chosen) {
        if (chosen.size() == reads.size()) {
            return true;
        }
        var read = reads.get(chosen.size());
        return Orders.subsets(adds).filter(seen -> seen.stream().mapToLong(Op::output).sum() == read.output())
                .filter(seen -> adds.stream()
                        .allMatch(add -> seen.contains(add) ? !read.precedes(add) : !add.precedes(read)))
                .filter(seen -> IntStream.range(0, chosen.size())
                        .allMatch(i -> !reads.get(i).precedes(read) || seen.containsAll(chosen.get(i))))
                .anyMatch(seen -> explains(adds, reads, Orders.plus(chosen, seen)));
    }

    /** The output of an add is its delta. */
    private static Script<CounterOp, Long> generate(Random random, long least, long most) {
        var script = new Script<CounterOp, Long>(random);
        if (least == most && random.nextBoolean()) {
            // These change no verdict, but are too many for the checker's search, so its bounds must decide.
            IntStream.range(0, 20).forEach(_ -> script.history.invoke("z", new CounterOp.Add(0)).unknown());
        }
        long sum = 0;
        for (int left = random.nextInt(3, 10); left > 0; left--) {
            long delta = random.nextLong(least, most + 1);
            if (left > 1 && random.nextBoolean()) {
                sum += script.add(new CounterOp.Add(delta), delta) ? delta : 0;
            } else {
                script.add(new CounterOp.Read(), sum + (random.nextBoolean() ? delta * random.nextInt(-1, 2) : 0));
            }
        }
        return script;
    }
}
