package dev.detsim.runner.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTest {
    private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");
    private static final ObjectMapper OTHERS = new ObjectMapper();

    private record Point(int x, Optional<String> name, List<Integer> near) {
    }

    @Test
    void recordsAreObjectsAndWhatIsNotThereIsLeftOut() {
        assertThat(JsonWriter.write(new Point(1, Optional.of("a \"b\"\n"), List.of())))
                .isEqualTo("{\"x\": 1, \"name\": \"a \\\"b\\\"\\n\", \"near\": []}");
        assertThat(JsonWriter.write(List.of(new Point(1, Optional.empty(), List.of(2, 3)), Instant.EPOCH)))
                .isEqualTo("""
                        [
                          {
                            "x": 1,
                            "near": [2, 3]
                          },
                          "1970-01-01T00:00:00Z"
                        ]""");
    }

    @Test
    void jsonForAScriptHasNoMarkupOrLineSeparatorsButTheSameValue() throws IOException {
        var value = Map.of("</script>", "<!--<script>\\<\u2028\u2029");
        var text = JsonWriter.writeForScript(value);
        assertThat(text).doesNotContain("<", "\u2028", "\u2029");
        assertThat(OTHERS.readValue(text, Object.class)).isEqualTo(value);
    }

    @Property(tries = 300, seed = "1", edgeCases = EdgeCasesMode.NONE)
    void everybodyReadsWhatWasWritten(@ForAll("values") Object value) throws IOException {
        var text = JsonWriter.write(value);
        var whole = HALF_PAIR.matcher(OTHERS.writeValueAsString(value)).replaceAll("\uFFFD");
        assertThat(JsonReader.read(text))
                .isEqualTo(HALF_PAIR.matcher(value.toString()).find() ? JsonReader.read(whole) : value);
        assertThat(OTHERS.readTree(text)).isEqualTo(OTHERS.readTree(whole));
    }

    @Test
    void halfOfASurrogatePairBecomesAReplacementCharacter() {
        var value = Map.of("job \ud83d", "\ude00\ud83d\ud83d\ude00\ude00");
        assertThat(List.of(JsonWriter.write(value), JsonWriter.writeForScript(value)))
                .containsOnly("{\"job \uFFFD\": \"\uFFFD\uFFFD\\ud83d\\ude00\uFFFD\"}");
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
        assertThat(JsonReader.read(" { \"a\" : [ null , -1.5E2 , \"\\u00fc\\/\" ] }\n"))
                .isEqualTo(Map.of("a", List.of(Optional.empty(), new BigDecimal("-1.5E2"), "ü/")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', value = {"''|a value", "{\"a\" 1}|a colon", "[1, 2|a comma or ]",
        "[1,]|a value", "{a: 1}|a name in quotes", "\"a|a closing quote", "\"\\x\"|one of", "1 2|the end of the file"})
    void mistakesAreNamed(String text, String expected) {
        assertThatThrownBy(() -> JsonReader.read(text)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("line 1: expected " + expected);
    }
}
