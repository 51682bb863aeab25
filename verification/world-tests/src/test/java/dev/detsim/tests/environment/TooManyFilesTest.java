package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.tests.bugs.Hunt;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under one seed of 16, processes may have no more files open than the kernel allows where nobody has raised that. */
@Tag("slow")
class TooManyFilesTest {
    private static final int SEEDS = 32;
    private static final int LIMIT = 4_096;

    @Test
    void programHearsWhatItHearsOnARealMachine() throws Exception {
        var told = new ArrayList<List<String>>();
        World.run(low(), sim -> told.add(World.started(sim, "n").call(TooManyFiles::told)));
        assertThat(told).containsExactly(onARealMachine());
    }

    private static List<String> onARealMachine() throws IOException, InterruptedException {
        return AnotherJvm.of(TooManyFiles.class).under("sh", "-c", "ulimit -n 200; exec \"$@\"", "sh")
                .options("-XX:-MaxFDLimit").run().succeeded();
    }

    /** The first seed with a low limit. */
    private static long low() {
        return LongStream.range(0, SEEDS).filter(seed -> !full(seed).isEmpty()).findFirst().orElseThrow();
    }

    /** What the record of a run says of the limit. */
    private static List<String> full(long seed) {
        return Worlds.run(RunOptions.of(seed).recorded(), sim -> World.started(sim, "n").call(() -> open(LIMIT + 1)))
                .recording().events().stream().map(TraceEvent::detail).filter(text -> text.contains("open files"))
                .toList();
    }

    private static int open(int files) {
        for (int i = 0; i < files; i++) {
            try {
                new Socket().setSoTimeout(1);
            } catch (IOException e) {
                return i;
            }
        }
        return files;
    }

    @Test
    void recordTellsWhenThereIsNoRoom() {
        assertThat(full(low())).containsExactly("reaches its limit of 4096 open files");
    }

    /** A client that looks for its server ten times a second, for seven minutes. */
    private static SimBody client(boolean closes) {
        return sim -> {
            var client = sim.node("client").main(() -> {
                for (int i = 0; i < LIMIT + 100; i++) {
                    Socket socket = new Socket();
                    socket.setSoTimeout(1_000);
                    if (closes) {
                        socket.close();
                    }
                    Thread.sleep(100);
                }
            }).start();
            Thread.sleep(500_000);
            assertThat(client.isRunning()).isFalse();
        };
    }

    @Test
    void clientThatForgetsItsSocketsIsFound() {
        assertThat(new Hunt("client", client(false)).failing(SEEDS)).hasSizeBetween(1, SEEDS / 6)
                .allMatch(seed -> new Hunt("client", client(true)).failure(seed).isEmpty());
    }
}
