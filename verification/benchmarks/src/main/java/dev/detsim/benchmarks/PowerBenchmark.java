package dev.detsim.benchmarks;

import dev.detsim.DiskSpeed;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;

/** A node that starts, writes 64 bytes and loses its power, again and again. */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@OperationsPerInvocation(PowerBenchmark.OPERATIONS)
public class PowerBenchmark {
    static final int OPERATIONS = 1_000;

    /** In a world. */
    @Benchmark
    public void startAndPowerOff() {
        InWorld.run(1, PowerBenchmark::losses);
    }

    private static void losses(Sim sim) throws InterruptedException {
        Node node = sim.node("n").disk(DiskSpeed.INSTANT).main(() -> {
            Files.write(Path.of("/home/user/log"), new byte[64], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            Thread.sleep(1_000_000);
        });
        for (int i = 0; i < OPERATIONS; i++) {
            node.start();
            Thread.sleep(1);
            node.powerOff();
        }
    }
}
