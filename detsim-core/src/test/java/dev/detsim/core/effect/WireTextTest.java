package dev.detsim.core.effect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import org.junit.jupiter.api.Test;

class WireTextTest {
    private static ByteBuffer serialized(Object value) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    @Property(seed = "1", tries = 100)
    void aSerializedStringIsItsText(@ForAll @AlphaChars String text) throws IOException {
        assertThat(WireText.exactly(serialized(text))).contains(text);
    }

    @Property(seed = "2", tries = 300)
    void noValueIsConsumed(@ForAll byte[] bytes) {
        var value = ByteBuffer.wrap(bytes);
        assertThat(WireText.of(value)).hasSizeLessThanOrEqualTo(bytes.length);
        assertThat(value.remaining()).isEqualTo(bytes.length);
    }

    @Test
    void theStringsOfABinaryValueAreFound() throws IOException {
        assertThat(WireText.of(serialized(List.of(7, "FAILED")))).contains("FAILED");
        assertThat(WireText.of(ISO_8859_1.encode("\b\377x\22\4PAID\30a"))).isEqualTo("PAID");
        assertThat(WireText.of(ISO_8859_1.encode("\377x\14FAILEDa"))).isEqualTo("FAILED");
    }

    @Test
    void aBinaryIdAlmostNeverHasText() {
        var random = new Random(1);
        assertThat(Stream.generate(() -> ByteBuffer.allocate(16).putLong(random.nextLong()).putLong(random.nextLong()))
                .limit(1000).filter(id -> !WireText.of(id.flip()).isEmpty())).hasSizeLessThan(10);
    }

    @Test
    void resourcesThatAPlanCannotSpellStayApart() {
        String start = "a".repeat(80);
        var effects = Stream.of(start + "b", start + "c", "заказ", "склад")
                .map(name -> SideEffect.of(SideEffect.Type.KEY, "write to key", name)).toList();

        assertThat(effects).map(SideEffect::kind).doesNotHaveDuplicates().allMatch(kind -> kind.matches("[ -~]+"));
        assertThat(effects.getFirst().olderKind()).isEqualTo("write to key " + start);
    }
}
