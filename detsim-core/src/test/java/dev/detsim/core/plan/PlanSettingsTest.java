package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.core.plan.PlanSettings.Option;
import dev.detsim.core.race.RaceRules;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines {@code format} and {@code option} of a plan. */
class PlanSettingsTest {
    @Test
    void aPlanWithoutAFormatInheritsItsOptionsAlsoWhenWrittenAgain() {
        RunPlan old = PlanText.parse("seed 3");

        assertThat(old.settings().inheritsOptions()).isTrue();
        assertThat(PlanText.parse(PlanText.of(old))).isEqualTo(old);
        assertThat(PlanText.parse("format 2\nseed 3").settings().inheritsOptions()).isFalse();
        assertThat(PlanText.of(RunPlan.of(3))).startsWith("format 9\nseed 3\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"option targets containers", "fault slow-statement db at 1s for 2s of 25%"})
    void containerTargetsAndSlowStatementsOfFormat8AreKept(String line) {
        assertThat(PlanText.of(PlanText.parse("format 8\nfaults listed\n" + line))).startsWith("format 9\n")
                .contains("\n" + line + "\n");
    }

    @Test
    void staleReadsTravelWithThePlan() {
        RaceRules stale = new RaceRules(RaceRules.Mode.STALE, List.of("com.example.Cache.hits"));
        String text = PlanText.of(RunOptions.of(1).racing(stale).plan());

        assertThat(text).contains("option races stale,-com.example.Cache.hits\n");
        assertThat(RunOptions.of(PlanText.parse(text)).races()).isEqualTo(stale);
        assertThat(RunOptions.of(1).racing(RaceRules.NOTICE).plan()).isEqualTo(RunPlan.of(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            format 10                         | a plan of a later format needs a later release of detsim
            format 1;format 2                 | line 1 already sets [format]
            option                            | expected option NAME VALUE, where NAME is races, symptoms, memory,
            option seeds 3                    | expected option NAME VALUE
            option races notice               | expected option races with the value stale
            option memory                     | expected option memory with the value classes and packages
            option share a.;option share b.   | line 1 already sets [option share]
            """)
    void aWrongLineIsNamed(String lines, String message) {
        assertThatThrownBy(() -> PlanText.parse(lines.replace(';', '\n'))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("of the plan [").hasMessageContaining(message);
    }

    @Property(seed = "40", tries = 200)
    void optionsAreReadBack(@ForAll("names") String memory, @ForAll("names") String share, @ForAll boolean isStrict) {
        RunPlan plan = RunPlan.of(1).with(PlanSettings.DEFAULT.with(Option.SHARE, share).with(Option.MEMORY, memory)
                .with(Option.STRICT, isStrict ? "true" : "").with(Option.ASSERTIONS, "on,-com.example..."));

        assertThat(PlanText.parse(PlanText.of(plan))).isEqualTo(plan);
    }

    @Provide
    Arbitrary<String> names() {
        return Arbitraries.strings().withChars("abZ09.$,-äö字").ofMaxLength(30);
    }
}
