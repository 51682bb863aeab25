package dev.detsim.runner.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StepsTest {
    @Test
    void htmlIsEscapedOutsideOfCodeSpans() {
        assertThat(Steps.withoutHtml("`A.<init>` prints: \\`<b>\\` at `B.<clinit>`"))
                .isEqualTo("`A.<init>` prints: \\`&lt;b>\\` at `B.<clinit>`");
    }
}
