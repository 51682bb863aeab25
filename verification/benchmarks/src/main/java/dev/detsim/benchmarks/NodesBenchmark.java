package dev.detsim.benchmarks;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Round trips of 16 bytes between nodes: what one costs should hardly depend on how many nodes there are. */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@OperationsPerInvocation(NodesBenchmark.OPERATIONS)
@State(Scope.Thread)
public class NodesBenchmark {
    static final int OPERATIONS = 600_000;

    /** How many nodes take part. */
    @Param({"3", "100", "1000"})
    public int nodes;

    /** Each node asks the next one. */
    @Benchmark
    public void echo() {
        InWorld.run(1, sim -> EchoBodies.nodes(sim, nodes, OPERATIONS));
    }
}
