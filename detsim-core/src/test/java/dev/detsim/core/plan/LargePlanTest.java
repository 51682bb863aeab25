package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans that are large for the heap of the JVM that reads them. */
@Tag("slow")
class LargePlanTest {
    /** Prints the number of turns in the plan {@code arguments[0]}, or the error. */
    public static void main(String[] arguments) throws IOException {
        try {
            var plan = PlanText.parse(EditedText.read(Path.of(arguments[0])));
            System.out.println(plan.threads().turns().orElseThrow().size() + " turns");
        } catch (IllegalArgumentException e) {
            System.out.println(e.getMessage());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            turn test.1/0 59ns 4 |  150000 | 150000 turns
            turn test.1/0 59ns 4 | 1000000 | large.txt] has 20 MB, which does not fit in this JVM's heap
            operation a          |  350000 | the plan of [Shop.sells] has 4 MB, which does not fit in this JVM's heap
            """)
    void aPlanIsReadOrRefusedByName(String line, int times, String expected, @TempDir Path directory) throws Exception {
        var file = Files.writeString(directory.resolve("large.txt"),
                "test Shop.sells\nschedule listed\noperations listed\n" + (line + "\n").repeat(times));

        var jvm = AnotherJvm.of(LargePlanTest.class, file.toString()).options("-Xmx20m").run();

        assertThat(jvm.output()).contains(expected);
        assertThat(jvm.status()).isZero();
    }
}
