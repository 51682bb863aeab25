package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.SystemCall;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The plan options of the search of error handling. */
class MainCallErrorTest {
    @Property(seed = "1")
    void anErrorIsReadAsItWasWritten(@ForAll SystemCall call, @ForAll CallError error,
            @ForAll @IntRange(min = 1, max = 999_999_999) int number,
            @ForAll @Chars({'a', '.', '$', ' ', '<'}) @StringLength(max = 20) String method, @ForAll boolean isOnce) {
        var written = new MainCallError(call.word(), number, "p" + method, error, isOnce);
        if (call.errors().contains(error)) {
            assertThat(MainCallError.parse(written.toString())).contains(written);
            assertThat(written.faultOf(call)).isPresent();
        } else {
            assertThat(written.faultOf(call)).isEmpty();
        }
        if (isOnce && call.faults().contains(error)) {
            assertThat(MainCallError.parse(written.toString())).contains(written);
            assertThat(MainCallError.parse(written.control().toString())).contains(written.control());
        }
    }

    @Property(seed = "2")
    void anyTextIsParsedOrRejected(@ForAll String text) {
        MainCallError.parse("write 1 in " + text)
                .ifPresent(parsed -> assertThat(parsed).hasToString("write 1 in " + text));
        MainNames.parse(text).ifPresent(names -> assertThat(MainNames.parse(names.toString())).contains(names));
    }

    @ParameterizedTest
    @ValueSource(strings = {"error accept 1 in a.B.c with EIO", "error receive 1 in a.B.c with SILENT",
        "error write 1 in a.B.c with INTERRUPT once", "error write 0 in a.B.c with EIO", "error write",
        "oracle leak",
        "oracle guess in a.B.c", "usual 12", "main a/b.jar"})
    void aMalformedOptionNamesWhatIsExpected(String option) {
        assertThatThrownBy(() -> PlanSettings.DEFAULT.read("option " + option)).hasMessageContaining("expected option");
    }

    @ParameterizedTest
    @CsvSource({"com.example, true", "com.example., true", "com.example.Log, true", "com.exam, false",
        "com.example.Lo, false",
        "log-1.jar, true", "g-1.jar, false"})
    void aNameIncludesWholePackagesClassesAndJars(String name, boolean isIncluded) {
        assertThat(MainNames.parse(name).orElseThrow().include("com.example.Log$Entry", "/lib/log-1.jar"))
                .isEqualTo(isIncluded);
    }
}
