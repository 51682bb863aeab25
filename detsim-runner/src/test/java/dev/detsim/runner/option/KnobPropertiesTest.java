package dev.detsim.runner.option;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.Sample;
import dev.detsim.runner.common.plugin.Knob;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** What holds for whatever people write as the name or the value of a knob. */
class KnobPropertiesTest {
    /** A value can be used, and is the same when it is set again, as in a printed command; or it is named with what was expected. */
    @Property(tries = 300, seed = "1", edgeCases = EdgeCasesMode.NONE)
    void valueIsUsedOrNamed(@ForAll Knob knob, @ForAll("values") String value) {
        var knobs = read(Map.of(knob.key(), value));
        if (knobs.mistakes().isEmpty()) {
            assertThat(used(knobs, knob)).isEqualTo(used(read(knobs.text(knob).map(text -> Map.of(knob.key(), text))
                    .orElse(Map.of())), knob));
        } else {
            assertThat(knobs.mistakes()).singleElement().asString().startsWith(knob.key() + " is [")
                    .contains("]: expected " + Form.of(knob).expected()).hasSizeLessThan(1_500);
        }
    }

    /** What the engine makes of it. Nothing here may throw. */
    private static String used(Knobs knobs, Knob knob) {
        return switch (Form.of(knob)) {
            case SAMPLE -> knobs.text(knob).flatMap(Sample::parse).toString();
            case SEARCHES -> knobs.text(knob).flatMap(Searches::parse).toString();
            case SEED -> knobs.number(knob).toString();
            case BASE -> knobs.randomBase() ? "random" : knobs.number(knob).toString();
            case COUNT, WORLDS, PROCESSES, PROCESSORS -> knobs.count(knob).toString();
            case DURATION, PERIOD -> knobs.duration(knob).toString();
            case SHARE -> knobs.share(knob).toString();
            case FLAG -> Boolean.toString(knobs.isOn(knob));
            case OUTPUT, DAEMON, DELAYS, RACES, SYMPTOMS, CONDITIONS, DATE, STOP, SHARD, MAIN, TEXT, LIMIT, FACTOR ->
                knobs.text(knob).toString();
        };
    }

    /** A name that has slipped counts, or is told. */
    @Property(tries = 100, seed = "2", edgeCases = EdgeCasesMode.NONE)
    void nameCountsOrIsTold(@ForAll Knob knob, @ForAll("slips") UnaryOperator<String> slip) {
        var name = slip.apply(knob.key());
        var knobs = read(Map.of(name, Form.of(knob).example()));
        assertThat(knobs.text(knob).isPresent() && knobs.nameErrors().isEmpty() || knobs.nameErrors().size() == 1)
                .as(name).isTrue();
    }

    private static Knobs read(Map<String, String> parameters) {
        return Knobs.read(new KnobSource(name -> Optional.ofNullable(parameters.get(name)), parameters.keySet(),
                Set.of(), Map.of()));
    }

    @Provide
    Arbitrary<String> values() {
        var examples = Arbitraries.of(Form.class).map(Form::example);
        var slips = Arbitraries.of("", " ", "-", "0", "TRUE", "Yes", "OFF", "Random", "Always", "ALL", "10M", "1e3",
                "1_000",
                "0x2A", "٣", "99999999999999999999", "999999999h", "50 %", "1.5s", "\0", "9".repeat(10_000));
        return Arbitraries.oneOf(examples, slips, Arbitraries.strings().ofMaxLength(4),
                Arbitraries.strings().numeric().ofMaxLength(20),
                examples.flatMap(text -> slips.map(slip -> text + slip)));
    }

    /** But for the letters of the product's own name, without which it is somebody else's. */
    @Provide
    Arbitrary<UnaryOperator<String>> slips() {
        return Arbitraries.integers().between("detsim.".length(), "detsim.al".length())
                .flatMap(at -> Arbitraries.<UnaryOperator<String>>of(
                        name -> name.substring(0, at) + name.substring(at + 1),
                        name -> name.substring(0, at) + "x" + name.substring(at),
                        name -> name.toUpperCase(Locale.ROOT), name -> name.replace('.', '-'),
                        name -> name.replace('.', '_'),
                        name -> "\uFEFF" + name, name -> String.join("\0", name.split("")), name -> name + " ",
                        name -> "detsim"));
    }
}
