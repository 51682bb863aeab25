package dev.detsim.runner.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.Named;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureIdentityTest {

    private static final FailureIdentity IDENTITY = FailureIdentity.of(Named.of(FailureIdentityTest.class, "test"));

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
                .map(cause -> IDENTITY
                        .key(new AssertionError("request failed", new ExecutionException("task", cause)))))
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stock < 0                 | stock < reserved items
            stock <= 0                | stock <= reserved items
            stock<0                   | stock<reserved
            low < stock && stock > 0  | low < orders && orders > 0
            a key in [0, 8) is lost   | a key in [0, 8) is stale
            """)
    void aBracketThatOpensNoValueHidesNoWords(String one, String other) {
        assertThat(key(one)).isNotEqualTo(key(other));
    }

    @Test
    void valuesInBracketsAreStillIgnored() {
        assertThat(key("stock < 3")).isEqualTo(key("stock < 12"));
        assertThat(key("expected: < ab> but was: <[c, <d>]>")).isEqualTo(key("expected: <e> but was: <f>"));
        assertThat(key("expected: <ab\ncd> but was: <>")).isEqualTo(key("expected: <ef\ngh> but was: <>"));
        assertThat(key("lost [" + "a, ".repeat(5_000) + "]")).isEqualTo(key("lost [" + "b, ".repeat(5_000) + "]"));
    }

    @Property(seed = "101")
    void aValueBeforeAnyBracketsIsIgnored(@ForAll @Chars({'<', '>', '[', ']', '-', ' ', 'a'}) String rest) {
        assertThat(key("lost 1 x " + rest)).isEqualTo(key("lost 23 x " + rest));
    }

    @Test
    void callersInTestCodeTellFailuresApartAtAnyDepth() {
        var frames = List.of("p.Check:1", "p.Check:5", "t.Helper:7", "t.Test:20");
        assertThat(IntStream.range(-1, frames.size()).mapToObj(moved -> keyAt(IntStream.range(0, frames.size())
                .mapToObj(index -> frames.get(index) + (index == moved ? "0" : "")).toArray(String[]::new))))
                .doesNotHaveDuplicates();
    }

    @Test
    void thePathThroughOtherCodeDoesNotCount() {
        assertThat(keyAt("p.Check:1", "p.Cart:5", "p.Loop:7", "t.Test:20"))
                .isEqualTo(keyAt("p.Check:1", "p.Cart$Proxy7:-1", "p.Cart:5", "p.Loop:9", "p.Pool:2", "t.Test:20"));
    }

    private static FailureKey keyAt(String... frames) {
        var thrown = new AssertionError("broken");
        thrown.setStackTrace(Stream.of(frames).map(frame -> frame.split(":", -1))
                .map(parts -> new StackTraceElement(parts[0], "run", "A.java", Integer.parseInt(parts[1])))
                .toArray(StackTraceElement[]::new));
        return new FailureKeys(name -> name.startsWith("t.")).of(thrown);
    }

    private static FailureKey key(String message) {
        return IDENTITY.key(new AssertionError(message));
    }
}
