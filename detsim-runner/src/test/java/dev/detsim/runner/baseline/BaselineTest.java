package dev.detsim.runner.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.core.plan.StatedFailure;
import java.nio.file.Path;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.NotEmpty;
import org.junit.jupiter.api.Test;

class BaselineTest {
    private static final Path FILE = Path.of("known.txt");

    @Property(seed = "70")
    void readsTheLinesThatItPrints(@ForAll @AlphaChars @NotEmpty String test, @ForAll @AlphaChars String message,
            @ForAll boolean hasId) {
        var entry = new BaselineEntry(test, new StatedFailure("java.lang.AssertionError", "a.B.c", message),
                Optional.of("0123456789ab").filter(_ -> hasId));
        assertThat(Baseline.parse("# known\r\n\r\n  " + entry + " \r\n" + entry, FILE).entries())
                .containsExactly(entry);
    }

    @Property(seed = "70")
    void rejectsALineWithoutAFailure(@ForAll @AlphaChars @NotEmpty String line) {
        assertThatThrownBy(() -> Baseline.parse("\n" + line, FILE)).hasMessageContainingAll("line 2", "known.txt",
                "expected");
    }

    @Test
    void aMissingFileIsAnError() {
        assertThatThrownBy(() -> Baseline.read(Path.of("no-such-baseline.txt"))).hasMessageContainingAll(
                "no-such-baseline.txt",
                "Create an empty file");
    }
}
