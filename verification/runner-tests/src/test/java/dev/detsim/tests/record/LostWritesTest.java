package dev.detsim.tests.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.RecordingPlan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reason for a lost write tells an fsync that a power failure has cut off from one that the program lacks. */
@Tag("slow")
class LostWritesTest {
    private static final Path LOG = Path.of("log");
    private static final String MISSING = "the file was not fsynced";
    private static final String OWN = "the power failed between the write and the end of its fsync";
    private static final String LATER = "the power failed during a later fsync of the file";
    private static final String FRESH = "the power failed right after the write, before an fsync could follow";

    @FunctionalInterface
    private interface Append {
        void to(FileChannel log) throws IOException, InterruptedException;
    }

    private static void write(FileChannel log) throws IOException {
        log.write(ByteBuffer.wrap("record\n".getBytes(UTF_8)));
    }

    /** Returns the reasons for the losses of a node that repeats an action until its power fails, at a different moment in each run. */
    private static Set<String> reasons(Node.Main main) {
        var reasons = new TreeSet<String>();
        for (int seed = 0; seed < 120; seed++) {
            long moment = 20_000_000L + seed * 7_919L;
            Worlds.run(RunOptions.of(seed).recorded(new RecordingPlan(0, Optional.empty())), sim -> {
                Node store = sim.node("store").main(main).start();
                LockSupport.parkNanos(moment);
                store.powerOff();
            }).events().stream().filter(event -> event.payload() instanceof Payload.DataLoss)
                    .flatMap(event -> ((Payload.DataLoss) event.payload()).files().stream())
                    .forEach(loss -> reasons.add(loss.description().replaceFirst(".* was lost \\((.*)\\)", "$1")));
        }
        return reasons;
    }

    private static Set<String> reasonsOf(Append append) {
        return reasons(() -> {
            try (var log = FileChannel.open(LOG, CREATE, WRITE)) {
                log.force(true);
                while (log.isOpen()) {
                    append.to(log);
                }
            }
        });
    }

    @Test
    void aProgramThatFsyncsEveryRecordNeverLacksAnFsync() {
        assertThat(reasonsOf(log -> {
            for (int part = 0; part < 200; part++) {
                write(log);
            }
            log.force(false);
        })).contains(OWN, FRESH).doesNotContain(MISSING, LATER);
    }

    @Test
    void norDoesOneWithSynchronousWrites() {
        assertThat(reasons(() -> {
            try (var log = FileChannel.open(LOG, CREATE, WRITE, DSYNC)) {
                while (log.isOpen()) {
                    write(log);
                }
            }
        })).contains(OWN).doesNotContain(MISSING, LATER);
    }

    @Test
    void aMissingFsyncIsNotExcused() {
        assertThat(reasonsOf(log -> {
            write(log);
            Thread.sleep(1);
        })).contains(MISSING).doesNotContain(OWN, LATER);
    }

    @Test
    void anFsyncAfterOtherWorkIsALaterOne() {
        assertThat(reasonsOf(log -> {
            write(log);
            Thread.sleep(1);
            log.force(false);
        })).contains(MISSING, LATER).doesNotContain(OWN);
    }

    @Test
    void theFsyncOfADirectoryCanBeCutOffToo() {
        assertThat(reasons(() -> {
            try (var directory = FileChannel.open(Path.of("."), READ)) {
                for (int i = 0; directory.isOpen(); i++) {
                    FileChannel.open(Path.of("file" + i), CREATE, WRITE).close();
                    directory.force(true);
                }
            }
        })).anyMatch(reason -> reason.startsWith("the power failed during the fsync of directory "));
    }
}
