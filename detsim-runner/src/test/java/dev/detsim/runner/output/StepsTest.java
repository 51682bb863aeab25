package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepsTest {
    @Test
    void htmlIsEscapedOutsideOfCodeSpans() {
        assertThat(Markdown.escape("`A.<init>` prints: \\`<b>\\` at `B.<clinit>`"))
                .isEqualTo("`A.<init>` prints: \\`&lt;b>\\` at `B.<clinit>`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ![a](x.png) [b](y)       | !\\[a\\](x.png) \\[b\\](y)
            [a]: x                   | \\[a]: x
            https://a.test www.a.b   | https\\://a.test www\\.a.b
            *a* _b_ c_d ~e~ &lt; f&g | \\*a\\* \\_b_ c_d \\~e\\~ \\&lt; f&g
            `[a](b)` \\\\[a]           | `[a](b)` \\\\\\[a]
            ``a`[b]                  | ``a`\\[b]
            \\\\`a`[b]`c`              | \\\\`a`\\[b]`c`
            """)
    void markupStaysText(String step, String expected) {
        assertThat(Markdown.escape(step)).isEqualTo(expected);
    }

    @Test
    void aLineSeparatorOfUnicodeDoesNotEndACodeSpan() {
        assertThat(Markdown.escape("`a\u2028b` fails: <b> at `c`")).isEqualTo("`a\u2028b` fails: &lt;b> at `c`");
    }
}
