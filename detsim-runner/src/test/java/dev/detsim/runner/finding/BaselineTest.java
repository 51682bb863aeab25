package dev.detsim.runner.finding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.core.plan.StatedFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.NotEmpty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BaselineTest {
    private static final Path FILE = Path.of("known.txt");

    @Property(seed = "70")
    void readsTheLinesThatItPrints(@ForAll @AlphaChars @NotEmpty String test, @ForAll @AlphaChars String message,
            @ForAll boolean hasId) {
        var entry = new BaselineEntry(test, new StatedFailure("java.lang.AssertionError", "a.B.c", message),
                Optional.of(EntryId.parse("0123456789ab-1a2b3c-disturbed+4d5e6f")).filter(_ -> hasId));
        assertThat(Baseline.parse("# known\r\n\r\n  " + entry + " \r\n" + entry, FILE).entries())
                .containsExactly(entry);
    }

    @Property(seed = "70")
    void rejectsALineWithoutAFailure(@ForAll @AlphaChars @NotEmpty String line) {
        assertThatThrownBy(() -> Baseline.parse("\n" + line, FILE)).hasMessageContainingAll("line 2", "known.txt",
                "expected");
    }

    @ParameterizedTest
    @ValueSource(strings = {" # SHOP-12", "# SHOP-12", "\t#", "  # see :: id 12"})
    void aCommentMayFollowAnEntry(String comment) {
        for (String entry : List.of("a.B.c :: java.lang.AssertionError: order # 5 is lost :: id 0123456789ab-disturbed",
                "a.B.c :: java.lang.AssertionError :: id 0123456789ab")) {
            assertThat(Baseline.parse(entry + comment, FILE).entries()).singleElement().hasToString(entry);
        }
    }

    @Test
    void anEntryWithoutAnIdentifierMayHaveACommentToo() {
        var part = new FailurePart(BaselineEntry.parse("a.B.c :: a.Error :: id 0").orElseThrow(), List.of(), false, "");
        for (String symptom : List.of("java.lang.AssertionError # SHOP-12",
                "java.lang.AssertionError: lost # SHOP-12")) {
            assertThat(
                    BaselineEntry.parse("a.B.c :: " + symptom).orElseThrow().excuses(new AssertionError("lost"), part))
                    .isTrue();
        }
        assertThat(BaselineEntry.parse("a.B.c :: java.lang.AssertionError: lost # SHOP-12").orElseThrow()
                .excuses(new AssertionError("sold twice"), part)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"#5 is lost", "# 5 is lost", "order #5 is lost"})
    void aNumberSignInAMessageDoesNotWidenItsEntry(String message) {
        var entry = BaselineEntry.parse("a.B.c :: java.lang.AssertionError: " + message).orElseThrow();
        var part = new FailurePart(BaselineEntry.parse("a.B.c :: a.Error :: id 0").orElseThrow(), List.of(), false, "");
        assertThat(entry.excuses(new AssertionError(message), part)).isTrue();
        assertThat(List.of("order", "order sold twice"))
                .noneMatch(other -> entry.excuses(new AssertionError(other), part));
    }

    @Test
    void otherTextAfterAnIdentifierIsRefused() {
        assertThatThrownBy(() -> Baseline.parse("a.B.c :: java.lang.AssertionError :: id 0123456789ab SHOP-12", FILE))
                .hasMessageContainingAll("line 1", "SHOP-12", "begins with #");
    }

    @ParameterizedTest
    @CsvSource({"f, f, true", "f, f-disturbed, true", "f-disturbed, f, false", "f, g, false",
        "f-disturbed, f-1a2b3c+x, false",
        "f-a+x, f-a+x, true", "f-a+x, f-a+y, false", "f-a+x, f-b+x, false", "f-a+x, f-a-b, true", "f-a-b, f-a+x, false",
        "f-a+x, f-a-disturbed+x, true", "f-a+x, f-a-disturbed+y, false", "f-a+x, f-a, false", "f-notice, f, false",
        "f-disturbed, f-preemption, true", "f-disturbed, f-kill-pause, true", "f-disturbed, f-undisturbed, false",
        "f-disturbed, f-order, false", "f-undisturbed, f-order, true", "f-order, f-undisturbed, false",
        "f-undisturbed, f-preemption, false", "f-delay@1ms, f-preemption, false", "f-preemption, f-delay@1ms, false",
        "f-kill, f-power_off, false", "f-kill, f-kill-pause, true", "f-kill-pause, f-kill, false",
        "f-kill, f-fragile-kill, true", "f-fragile-kill, f-kill, false", "f-fragile-kill, f-fragile-pause, false",
        "f-fragile-kill, f-fragile-partition, false", "f-fragile-kill, f-fragile-kill, true",
        "f-fragile-kill, f-fragile-kill-pause, true", "f-fragile-kill-pause, f-fragile-kill, false",
        "f-delay@8ms, f-delay@2ms, true", "f-delay@8ms, f-delay@1ms, false", "f-delay@2ms, f-delay@250us, false",
        "f-delay@1ms, f-delay@64ms, true", "f-delay@1ms, f-steady_delay@1ms, false"})
    void anEntryExcusesOnlyAFailureThatNeedsAtLeastAsMuch(String entry, String failure, boolean isExcused) {
        assertThat(EntryId.parse(entry).covers(EntryId.parse(failure))).isEqualTo(isExcused);
    }

    @ParameterizedTest
    @CsvSource({"a.B.c[0: ***] @0123456789ab, a.B.c[0: ***], true", "a.B.c[0: ann], a.B.c[0: ***], true",
        "a.B.***[0: ***] @0123456789ab, a.B.c[0: ***], true", "a.B.d[0: ann], a.B.c[0: ***], false",
        "a.B.c[0: ann], a.B.c[1: bob], false"})
    void anEntryMayBeForAReportedTestWhoseNameIsMasked(String name, String reported, boolean mayBe) {
        assertThat(BaselineEntry.parse(name + " :: a.Error :: id 0").orElseThrow().mayBeFor(reported)).isEqualTo(mayBe);
    }

    @Test
    void onlyTheBroadestEntriesAreNeeded() {
        assertThat(BaselineEntry.broadest(Stream.of("f-a-b", "f-a+x", "f-c+x", "g-disturbed", "g", "g-disturbed",
                "h-delay@4ms", "h-delay@2ms")
                .map(id -> BaselineEntry.parse("a.B.c :: a.Error :: id " + id).orElseThrow())))
                .map(entry -> entry.id().orElseThrow().toString())
                .containsExactly("h-delay@2ms", "f-a+x", "f-c+x", "g");
    }

    @Test
    void aMissingFileIsAnError() {
        assertThatThrownBy(() -> Baseline.read(Path.of("no-such-baseline.txt"))).hasMessageContainingAll(
                "no-such-baseline.txt",
                "Create an empty file");
    }
}
