package dev.detsim.tests.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program that asks how its JVM was started gets one answer, whatever the real JVM's options are. */
class VmOptionsTest {
    private static final List<String> NAMES = List.of("UseZGC", "UseSerialGC", "UseCompressedOops", "MaxHeapSize");

    private static Told usual;

    /** What a program is told in a world, and outside. */
    private record Told(List<String> world, List<String> plain) {
        static Told by(String... options) throws Exception {
            List<String> lines = AnotherJvm.run(Stream.concat(AnotherJvm.agent(), Stream.of(options)).toList(),
                    AskedOptions.class, NAMES).succeeded();
            assertThat(lines).hasSize(2 * NAMES.size());
            return new Told(lines.subList(0, NAMES.size()), lines.subList(NAMES.size(), lines.size()));
        }
    }

    @BeforeAll
    static void askAUsualJvm() throws Exception {
        usual = Told.by("-XX:+UseG1GC");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"-XX:+UseZGC -Xmx300m, true, false", "-XX:+UseSerialGC, false, true"})
    void areThoseOfTheWorldAndOutsideOfItTrue(String options, String zgc, String serial) throws Exception {
        Told told = Told.by(options.split(" "));
        assertThat(told.world()).isEqualTo(usual.world());
        assertThat(told.plain()).startsWith(zgc, serial).isNotEqualTo(usual.plain());
    }
}
