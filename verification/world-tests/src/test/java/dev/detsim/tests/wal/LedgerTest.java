package dev.detsim.tests.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.DiskProfile;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.tests.LongTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A write-ahead log that loses its power again and again: the right one keeps what it has confirmed, each wrong one is found. */
class LedgerTest {
    private static final int LOSSES = 4;

    /** What must be there: the digest after each entry, of which so many are confirmed. */
    private static final class Truth {
        private final List<Long> digests = new ArrayList<>(List.of(0L));
        private int confirmed;

        /** What is gone may not come back. */
        void recovered(Ledger ledger) {
            assertThat(ledger.count()).as("entries").isBetween((long) confirmed, digests.size() - 1L);
            assertThat(ledger.digest()).as("digest").isEqualTo(digests.get((int) ledger.count()));
            digests.subList((int) ledger.count() + 1, digests.size()).clear();
            confirmed = (int) ledger.count();
        }

        void adds(ByteBuffer entry) {
            digests.add(Ledger.digest(digests.getLast(), entry));
        }
    }

    private static Path home() {
        return Path.of(System.getProperty("user.home"));
    }

    private static void write(Truth truth, Flaw flaw) throws IOException {
        Ledger ledger = new Ledger(home(), flaw);
        truth.recovered(ledger);
        ThreadLocalRandom random = ThreadLocalRandom.current();
        while (true) {
            byte[] entry = new byte[1 + random.nextInt(random.nextBoolean() ? 100 : 6_000)];
            random.nextBytes(entry);
            truth.adds(ByteBuffer.wrap(entry));
            ledger.add(ByteBuffer.wrap(entry));
            truth.confirmed++;
            if (random.nextInt(8) == 0) {
                ledger.snapshot(home().resolve("new"));
            }
        }
    }

    private static void loseAgainAndAgain(Sim sim, DiskProfile profile, Flaw flaw) throws Exception {
        Truth truth = new Truth();
        Node node = sim.node("a").disk(profile).main(() -> write(truth, flaw));
        for (int i = 0; i < LOSSES; i++) {
            node.start();
            Thread.sleep(1 + ThreadLocalRandom.current().nextInt(10));
            node.powerOff();
        }
        node.main(() -> truth.recovered(new Ledger(home(), flaw))).start();
        Thread.sleep(100);
    }

    private static OptionalLong firstFailure(long seeds, DiskProfile profile, Flaw flaw) {
        return LongStream.range(0, seeds).filter(seed -> Simulator.seed(seed)
                .result(sim -> loseAgainAndAgain(sim, profile, flaw)).failure().isPresent()).findFirst();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void keepsWhatItHasConfirmed(DiskProfile profile) {
        LongStream.range(0, 100)
                .forEach(seed -> Simulator.seed(seed).run(sim -> loseAgainAndAgain(sim, profile, Flaw.NONE)));
    }

    private static void loseOnce(Sim sim, Flaw flaw) throws Exception {
        Truth truth = new Truth();
        Node node = sim.node("a").main(() -> {
            Ledger ledger = new Ledger(home(), flaw);
            for (byte i = 1; i <= 2; i++) {
                ByteBuffer entry = ByteBuffer.wrap(new byte[] {i});
                truth.adds(entry);
                ledger.add(entry);
                truth.confirmed++;
            }
        }).start();
        Thread.sleep(1_000);
        node.powerOff();
        node.main(() -> truth.recovered(new Ledger(home(), flaw))).start();
        Thread.sleep(1_000);
    }

    /** What a thousand seeds may miss, all states cannot. */
    @Test
    void keepsTwoEntriesInEachStateOfTheDisk() {
        assertThat(Simulator.seed(1).runEachLoss(sim -> loseOnce(sim, Flaw.NONE))).isPositive();
        assertThatThrownBy(() -> Simulator.seed(1).runEachLoss(sim -> loseOnce(sim, Flaw.FILE_NOT_FORCED)))
                .isInstanceOf(AssertionError.class).hasMessageContaining("entries");
    }

    @LongTest(quickForm = "keepsWhatItHasConfirmed")
    @ParameterizedTest
    @EnumSource
    void keepsItForLong(DiskProfile profile) {
        assertThat(firstFailure(10_000, profile, Flaw.NONE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"EXT4, FILE_NOT_FORCED", "ADVERSARY, DIRECTORY_NOT_FORCED", "EXT4, TAIL_NOT_CHECKED",
        "EXT4, LENGTH_TRUSTED", "XFS, SNAPSHOT_NOT_FORCED"})
    void eachErrorIsFound(DiskProfile profile, Flaw flaw) {
        assertThat(firstFailure(200, profile, flaw)).as("first seed that finds it").isPresent();
    }
}
