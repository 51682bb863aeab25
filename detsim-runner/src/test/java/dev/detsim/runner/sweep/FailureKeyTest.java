package dev.detsim.runner.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureKeyTest {
    @Test
    void numbersAreValuesInEveryLocale() {
        assertThat(Stream.of("en-US", "de-DE", "de-CH", "fr-FR", "ar-EG", "fa-IR", "sv-SE").map(Locale::forLanguageTag)
                .map(locale -> key(String.format(locale, "lost %,d of %.1f, balance %d", 12_345, 1.5, -3))).distinct())
                .hasSize(1);
    }

    @Test
    void wordsAndRootCausesTellFailuresApart() {
        assertThat(key("money was lost")).isNotEqualTo(key("two leaders"));
        assertThat(key("lost key 'ab'")).isEqualTo(key("lost key 'cd'"));
        assertThat(key("can't read, won't retry")).isNotEqualTo(key("can't write, won't retry"));
        assertThat(Stream.of(new IllegalStateException(), new NullPointerException())
                .map(cause -> FailureKey
                        .of(new AssertionError("request failed", new ExecutionException("task", cause)))))
                .doesNotHaveDuplicates();
    }

    private static FailureKey key(String message) {
        return FailureKey.of(new AssertionError(message));
    }
}
