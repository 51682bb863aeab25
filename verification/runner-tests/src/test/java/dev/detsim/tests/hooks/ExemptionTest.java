package dev.detsim.tests.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** An exemption excuses only what it was written for. */
class ExemptionTest {
    private static final Execution INSIDE = new Execution("time.txt call a", true, true);
    private static final Execution ON_CARRIER = new Execution("proxy.txt head b", false, true);
    private static final Execution NEVER = new Execution("font.txt real c", false, false);

    private static List<String> violations(String exemption, Execution... executions) {
        return Exemption.violations(List.of(Exemption.parse(exemption)), List.of(executions));
    }

    @Test
    void otherRulesAreStillReported() {
        assertThat(violations("exempt 1 font.txt", INSIDE, ON_CARRIER, NEVER))
                .containsExactly("only on a carrier: proxy.txt head b");
        assertThat(violations("carrier 1 proxy.txt", INSIDE, ON_CARRIER, NEVER))
                .containsExactly("never executed: font.txt real c");
    }

    @Test
    void aRuleForRealModeMustStillRun() {
        assertThat(violations("carrier 1 font.txt", NEVER)).containsExactly("never executed: font.txt real c");
    }

    @Test
    void aNewOrDeletedRuleChangesTheCount() {
        assertThat(violations("exempt 1 font.txt", NEVER, new Execution("font.txt real d", false, false)))
                .containsExactly("[font.txt] matches 2 names, not 1");
        assertThat(violations("exempt 1 font.txt", INSIDE)).containsExactly("[font.txt] matches 0 names, not 1");
    }
}
