package dev.detsim.runner.common.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.StopReason;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

class JsonTest {
    private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");
    private static final ObjectMapper OTHERS = new ObjectMapper();

    private record Point(int x, Optional<String> name, List<Integer> near, @NotWritten String note) {
    }

    @Test
    void recordsAreObjectsAndWhatIsNotThereIsLeftOut() {
        assertThat(Json.line(new Point(1, Optional.of("a \"b\"\n"), List.of(), "unwritten")))
                .isEqualTo("{\"x\":1,\"name\":\"a \\\"b\\\"\\n\",\"near\":[]}");
        assertThat(Json
                .write(List.of(new Point(1, Optional.empty(), List.of(2, 3), ""), Instant.EPOCH, StopReason.CUT_OFF)))
                .hasLineCount(11)
                .isEqualToIgnoringWhitespace("[{\"x\": 1, \"near\": [2, 3]}, \"1970-01-01T00:00:00Z\", \"cut off\"]");
    }

    @Property(seed = "131")
    void aRecordIsDecodedFromOneLine(@ForAll @StringLength(max = 20) String text, @ForAll boolean hasReason) {
        var coverage = new Coverage(Check.CALL_SITES, StopReason.CUT_OFF, 3,
                Optional.of(HALF_PAIR.matcher(text).replaceAll("")).filter(_ -> hasReason));
        assertThat(Json.encode(coverage)).hasLineCount(1);
        assertThat(Json.decode(Json.encode(coverage), Coverage.class)).isEqualTo(coverage);
    }

    @Test
    void jsonForAScriptHasNoMarkupOrLineSeparatorsButTheSameValue() {
        var value = Map.of("</script>", "<!--<script>\\<\u2028\u2029");
        var text = Json.forScript(value);
        assertThat(text).doesNotContain("<", "\u2028", "\u2029");
        assertThat(OTHERS.readValue(text, Object.class)).isEqualTo(value);
    }

    @Property(tries = 300, seed = "1", edgeCases = EdgeCasesMode.NONE)
    void everybodyReadsWhatWasWritten(@ForAll("values") Object value) {
        var text = Json.write(value);
        var whole = HALF_PAIR.matcher(OTHERS.writeValueAsString(value)).replaceAll("\uFFFD");
        assertThat(Json.read(text))
                .isEqualTo(HALF_PAIR.matcher(value.toString()).find() ? Json.read(whole) : value);
        assertThat(OTHERS.readTree(text)).isEqualTo(OTHERS.readTree(whole));
    }

    @Test
    void halfOfASurrogatePairBecomesAReplacementCharacter() {
        var value = Map.of("job \ud83d", "\ude00\ud83d\ud83d\ude00\ude00");
        assertThat(List.of(Json.write(value), Json.forScript(value))).map(Json::read)
                .containsOnly(Map.of("job \uFFFD", "\uFFFD\uFFFD\ud83d\ude00\uFFFD"));
    }

    /** Half a pair of surrogates is among the texts. */
    @Provide
    Arbitrary<Object> values() {
        return values(3);
    }

    private static Arbitrary<Object> values(int depth) {
        Arbitrary<Object> flat = Arbitraries.oneOf(Arbitraries.strings().ofMaxLength(20).map(text -> text),
                Arbitraries.longs().map(BigDecimal::valueOf), Arbitraries.of(true, false));
        return depth == 0 ? flat : Arbitraries.oneOf(flat, values(depth - 1).list().ofMaxSize(4).map(list -> list),
                Arbitraries.maps(Arbitraries.strings().ofMaxLength(5), values(depth - 1)).ofMaxSize(4).map(map -> map));
    }

    @Test
    void whatOthersWriteIsRead() {
        assertThat(Json.read(" { \"a\" : [ null , -1.5E2 , \"\\u00fc\\/\" ] }\n"))
                .isEqualTo(Map.of("a", Arrays.asList(null, new BigDecimal("-1.5E2"), "ü/")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"a\" 1}", "[1, 2", "[1,]", "{a: 1}", "\"a", "\"\\x\"", "1 2"})
    void mistakesAreLocated(String text) {
        assertThatThrownBy(() -> Json.read("\n" + text)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("expected valid JSON at line 2 column ");
    }
}
