package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.SavedPlan.Origin;
import org.junit.jupiter.api.Test;

/** Tells the plans that detsim has written from those that a user has written or edited. */
class SavedPlanTest {
    private static final String FAULT = "fault kill n1 before rename 4 in com.example.Store.save for 0.6s\n";
    private static final String WRITTEN =
            PlanText.of(PlanText.parse("test com.example.StoreTest.saves\nfaults listed\n" + FAULT), 7);

    private static Origin origin(String text) {
        return SavedPlan.parse(text).origin();
    }

    @Test
    void commentsLineEndsAndRenamesAreNoEdits() {
        assertThat(origin("# passing since 2026-01-01\n\n" + WRITTEN.replace("\n", "\r\n").replace("save", "store")))
                .isEqualTo(Origin.UNCHANGED);
    }

    @Test
    void aRenamedFieldIsNoEdit() {
        String delay = "delays listed\ndelay n1 at read seats #2 in com.example.Desk.take() visit 1 for 5ns\n";

        assertThat(origin(PlanText.of(PlanText.parse(delay), 7).replace("seats", "chairs")))
                .isEqualTo(Origin.UNCHANGED);
    }

    @Test
    void onlyAnOlderPlanStatesItsFailureInAComment() {
        String headline = "# java.lang.Error: full\n";

        assertThat(PlanText.parse(headline + WRITTEN).failure()).isEmpty();
        assertThat(PlanText.parse(headline + WRITTEN.replace("format 9", "format 5")).failure()).isPresent();
    }

    @Test
    void aRemovedOrChangedLineIsAnEdit() {
        assertThat(origin(WRITTEN.replace(FAULT, ""))).isEqualTo(Origin.EDITED);
        assertThat(origin(WRITTEN.replace(FAULT, "# " + FAULT))).isEqualTo(Origin.EDITED);
        assertThat(origin(WRITTEN.replace("0.6s", "0.7s"))).isEqualTo(Origin.EDITED);
    }

    @Test
    void onlyAPlanOfAnEarlierReleaseMayHaveFailedWithoutSayingSo() {
        String first = """
                seed 4
                disks drawn
                faults listed
                switches accesses 8 starts 4 others 16
                speed test 4000ns
                hold-ups listed
                """;

        assertThat(SavedPlan.parse(first).mayHaveFailed()).isTrue();
        assertThat(SavedPlan.parse("# hash 0123456789abcdef\nseed 4\n").mayHaveFailed()).isTrue();
        assertThat(SavedPlan.parse("seed 4\nhold-ups listed\n").mayHaveFailed()).isFalse();
        assertThat(SavedPlan.parse(WRITTEN).mayHaveFailed()).isFalse();
    }
}
