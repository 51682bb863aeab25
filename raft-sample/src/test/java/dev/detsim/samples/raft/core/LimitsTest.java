package dev.detsim.samples.raft.core;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LimitsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            0,  100, batchEntries [0]: expected 1 to 32
            33, 100, batchEntries [33]: expected 1 to 32
            32, 0,   snapshotEntries [0]: expected 1 or more
            """)
    void rejectsSizesThatCannotWork(int batchEntries, int snapshotEntries, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Limits(batchEntries, snapshotEntries))
                .withMessage(message);
    }
}
