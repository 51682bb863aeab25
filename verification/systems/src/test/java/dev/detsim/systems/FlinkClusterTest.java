package dev.detsim.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint;
import org.apache.flink.runtime.taskexecutor.TaskManagerRunner;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Each of Flink's processes unpacks its RPC system into a jar on its node's disk, and loads Pekko from there. */
class FlinkClusterTest {
    private static final int NUMBERS = 100;

    @Simulation(seeds = 2, races = "off")
    void aJobRunsOnTwoTaskManagers(Sim sim) throws Exception {
        sim.node("jm").main(() -> StandaloneSessionClusterEntrypoint.main(configure())).start().awaitPort(8081,
                Duration.ofMinutes(2));
        for (Node worker : sim.nodes("tm", 2)) {
            worker.main(() -> TaskManagerRunner.main(configure())).start();
        }
        var job = StreamExecutionEnvironment.createRemoteEnvironment("jm", 8081).setParallelism(2)
                .enableCheckpointing(1000);
        List<Long> doubled =
                job.fromSequence(1, NUMBERS).rebalance().map(number -> 2 * number).executeAndCollect(NUMBERS + 1);
        assertEquals(LongStream.rangeClosed(1, NUMBERS).map(number -> 2 * number).boxed().toList(),
                doubled.stream().sorted().toList());
    }

    private static String[] configure() throws IOException {
        Path directory = Files.createDirectories(Path.of("/srv/flink"));
        Files.writeString(directory.resolve("config.yaml"), """
                jobmanager.rpc.address: jm
                rest.address: jm
                taskmanager.cpu.cores: 1
                taskmanager.memory.task.heap.size: 64m
                taskmanager.memory.task.off-heap.size: 0m
                taskmanager.memory.framework.heap.size: 64m
                taskmanager.memory.framework.off-heap.size: 128m
                taskmanager.memory.network.min: 16m
                taskmanager.memory.network.max: 16m
                taskmanager.memory.managed.size: 16m
                taskmanager.memory.jvm-metaspace.size: 128m
                taskmanager.memory.jvm-overhead.min: 64m
                taskmanager.memory.jvm-overhead.max: 64m
                """);
        return new String[] {"--configDir", directory.toString()};
    }
}
