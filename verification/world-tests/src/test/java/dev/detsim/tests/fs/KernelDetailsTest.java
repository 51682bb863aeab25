package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Node;
import dev.detsim.Simulator;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Details of Linux's files that programs rarely meet. */
class KernelDetailsTest {
    @TwinTest(seeds = 1)
    void aFileWithoutANameCannotBeCreated(Seen seen) {
        try {
            seen.answer(new File("").createNewFile());
        } catch (IOException e) {
            seen.answer(e);
        }
    }

    /** This is no differential test, because a real JVM may throw the error at any time after the access. */
    @Test
    void aPageThatWasCutOffAMappedFileIsAFault() {
        Simulator.seed(0).run(_ -> {
            try (var file = FileChannel.open(Path.of("/mapped"), CREATE, READ, WRITE)) {
                file.write(ByteBuffer.allocate(20_000), 0);
                var mapped = file.map(FileChannel.MapMode.READ_ONLY, 0, 20_000);
                file.truncate(100);

                assertThat(mapped.get(4_095)).isZero();
                assertThatThrownBy(() -> mapped.get(4_096)).isInstanceOf(InternalError.class);
                assertThatThrownBy(() -> mapped.get(0, new byte[5_000])).isInstanceOf(InternalError.class);
                file.write(ByteBuffer.wrap(new byte[] {7}), 19_999);
                assertThat(mapped.get(19_999)).isEqualTo((byte) 7);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void oneOfTheProcessesInACycleOfLocksGetsAnError(int count) {
        var errors = new ConcurrentLinkedQueue<String>();
        Simulator.seed(0).run(sim -> {
            List<Node> nodes = sim.nodes("n", count);
            nodes.stream().skip(1).forEach(node -> node.disk(nodes.getFirst()));
            for (int i = 0; i < count; i++) {
                int own = i;
                nodes.get(i).main(() -> {
                    try (var file = FileChannel.open(Path.of("/locked"), CREATE, WRITE)) {
                        file.lock(own, 1, false);
                        Thread.sleep(1_000);
                        file.lock((own + 1) % count, 1, false);
                    } catch (IOException e) {
                        errors.add(e.toString());
                    }
                }).start();
            }
            sim.eventually("the end of all", Duration.ofMinutes(1), () -> nodes.stream().noneMatch(Node::isRunning));
        });

        assertThat(errors).containsExactly("java.io.IOException: Resource deadlock avoided");
    }
}
