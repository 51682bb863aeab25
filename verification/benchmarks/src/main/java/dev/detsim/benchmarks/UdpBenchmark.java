package dev.detsim.benchmarks;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;

/** Round trips of 16 bytes: two datagram sockets. */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@OperationsPerInvocation(UdpBenchmark.OPERATIONS)
public class UdpBenchmark {
    static final int OPERATIONS = 5_000;

    /** On the real loopback interface. */
    @Benchmark
    public void baseline() throws Exception {
        EchoBodies.datagrams(OPERATIONS);
    }

    /** In a world. */
    @Benchmark
    public void echo() {
        InWorld.run(1, sim -> EchoBodies.datagrams(OPERATIONS));
    }
}
