package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.FaultKind;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines of format 7 that place a fault, or name a disk state. */
class FaultPositionsTest {
    private static final String HEAD = "format 7\nfaults listed\n";

    @Property(seed = "1", tries = 200)
    void aFaultBeforeAnOperationIsReadAsWritten(@ForAll @IntRange(min = 1, max = 999_999_999) int operation,
            @ForAll @IntRange(max = 1_000_000_000) int nanos,
            @ForAll boolean isDiskError) {
        var plan = RunPlan.of(0).struck(List.of(FaultEvent
                .beforeOperation(isDiskError ? FaultKind.DISK_ERROR : FaultKind.RESET, "n1", operation, nanos)));
        assertThat(PlanText.of(plan)).startsWith("format 9\n");
        assertThat(PlanText.parse(PlanText.of(plan))).isEqualTo(plan);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fault power-off n1,n2 at 1.5s fsync 1 for 0.2s", "option diskstates 3.0.1,0"})
    void theOtherLinesAreKept(String line) {
        assertThat(PlanText.of(PlanText.parse(HEAD + line))).startsWith("format 9\n").contains("\n" + line + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fault kill n1,n2 before operation 3 for 1s", "fault kill n1 before operation 0 for 1s",
        "option diskstates 3..1",
        "option diskstates 99999999999", "option diskstates 1,"})
    void aMalformedLineIsNamed(String line) {
        assertThatThrownBy(() -> PlanText.parse(HEAD + line)).hasMessageContainingAll("line 3", line, "expected");
    }
}
