package dev.detsim.runner.option;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.runner.common.plugin.Knob;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

/** Parsing options into typed settings. */
class SettingsTest {
    private static final Mode.Sharding FOUR = new Mode.Sharding(4, Path.of("results"));

    @Test
    void eachModeHasItsOptions() {
        assertThat(mode()).isEqualTo(new Mode.Sweep());
        assertThat(mode("seed=-7")).isEqualTo(new Mode.SingleSeed(-7));
        assertThat(mode("plan=p.txt")).isEqualTo(new Mode.PlanReplay(Path.of("p.txt")));
        assertThat(mode("hunt=2m")).isEqualTo(new Mode.Sweep());
        assertThat(Settings.of(options("hunt=2m")).plainTests().flakySearch()).contains(Duration.ofMinutes(2));
        assertThat(mode("prove=r.json")).isEqualTo(new Mode.FixVerification(Path.of("r.json")));
        assertThat(mode("shards=4", "results=results")).isEqualTo(new Mode.Shard(FOUR, OptionalInt.empty()));
        assertThat(mode("shards=4", "results=results", "shard=3")).isEqualTo(new Mode.Shard(FOUR, OptionalInt.of(3)));
        assertThat(mode("shards=4", "results=results", "shard=MERGE")).isEqualTo(new Mode.Merge(FOUR));
    }

    /** A reproduce command adds its seed to the options of the build. */
    @Test
    void theNarrowestModeWins() {
        assertThat(mode("seed=7", "plan=p.txt")).isInstanceOf(Mode.PlanReplay.class);
        var replay = Settings.of(options("hunt=2m", "seed=7"));
        assertThat(replay.mode()).isEqualTo(new Mode.SingleSeed(7));
        assertThat(replay.plainTests().areSimulated()).isTrue();
    }

    @Test
    void valuesAreTyped() {
        var settings = Settings
                .of(options("delays=random", "date=now", "check=10%", "explain=0", "output=prefixed", "base=random"));
        assertThat(settings.overrides().delays()).contains(Delays.RANDOM);
        assertThat(settings.overrides().date()).contains(new StartTime(Optional.empty()));
        assertThat(settings.execution().check()).isEqualTo(0.1);
        assertThat(settings.execution().explain()).isZero();
        assertThat(settings.output().nodes()).isEqualTo(Settings.NodeOutput.PREFIXED);
        assertThat(settings.overrides().base()).isEmpty();
        assertThat(settings.withBase(9).overrides().base()).hasValue(9);
    }

    @Property(seed = "42")
    void optionsHaveAnErrorOrCanBeParsed(@ForAll("assignments") Map<Knob, String> values) {
        var given = options(values.entrySet().stream()
                .map(option -> option.getKey().key().substring("detsim.".length()) + "="
                        + (option.getValue().isEmpty() ? Form.of(option.getKey()).example() : option.getValue()))
                .toArray(String[]::new));
        var errors = given.errors(_ -> true);
        if (errors.isEmpty()) {
            assertThat(Settings.of(given).replaying(Path.of("p.txt")).mode())
                    .isEqualTo(new Mode.PlanReplay(Path.of("p.txt")));
        } else {
            assertThat(errors).allMatch(error -> error.contains("expected"));
        }
    }

    /** An empty text stands for the option's example value. */
    @Provide
    Arbitrary<Map<Knob, String>> assignments() {
        var texts = Arbitraries.oneOf(Arbitraries.just(""), Arbitraries.just(""),
                Arbitraries.of("0", "1", "-1", "merge", "random", "off", "all", "now", "5s", "ALWAYS", "99999999999"));
        return Arbitraries.maps(Arbitraries.of(Knob.class), texts).ofMaxSize(4);
    }

    private static Mode mode(String... assignments) {
        return Settings.of(options(assignments)).mode();
    }

    private static Knobs options(String... assignments) {
        var values = Stream.of(assignments).map(text -> text.split("=", 2))
                .collect(Collectors.toMap(parts -> "detsim." + parts[0], parts -> parts[1]));
        return Knobs.read(new KnobSource(name -> Optional.ofNullable(values.get(name)), values.keySet(), Map.of()));
    }
}
