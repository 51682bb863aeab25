package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanReaderTest {
    @Property(seed = "1")
    void aReleaseReadsEveryFormatUpToItsOwn(@ForAll @IntRange(min = 1, max = 120) int latest) {
        for (int format = 1; format <= latest; format++) {
            assertThat(PlanReader.format("format " + format, latest)).isEqualTo(format);
        }
        assertThatIllegalArgumentException().isThrownBy(() -> PlanReader.format("format " + (latest + 1), latest))
                .withMessageContaining("needs a later release");
    }

    @ParameterizedTest
    @ValueSource(strings = {"format", "format 0", "format 01", "format -1", "format 1.5", "format 99999999999"})
    void aMalformedFormatIsRejectedWithTheValidRange(String line) {
        assertThatIllegalArgumentException().isThrownBy(() -> PlanReader.format(line, 10))
                .withMessageStartingWith("expected a format from 1 to 10;");
    }
}
