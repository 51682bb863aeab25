package dev.detsim.runner.finding;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.secret.Secrets;
import dev.detsim.core.symptom.Symptoms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The line that detsim prints for a failure excuses that failure of that test, and no other. */
class PrintedEntryTest {
    private static final FailureIds IDS = new FailureIds(PrintedEntryTest.class);

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of("::", " :: ", ":", " :: id ", " :: id 42", " :: id 0123456789ab", "#", " # ", "\n",
                "\r\n",
                " ", "\t", "*", "***", "?", "[", "]", "(", ")", "<", "\"", "@0123456789ab", "\\", "é", "注文", "😀",
                "\u2028", "\u0085", "\uFEFF", "\u001b[31m", "shop", "a.B.c", " in ", "password", "token=", "Bearer ")
                .list().ofMaxSize(6).map(pieces -> String.join("", pieces));
    }

    @Property(seed = "145", tries = 400)
    void anyNameAndMessageReadBack(@ForAll("texts") String name, @ForAll("texts") String message,
            @ForAll boolean isAsciiConsole) throws IOException {
        String line = Secrets.mask("  " + partOf(name, failure(message)).entry().line());
        var baseline = saved(line.getBytes(isAsciiConsole ? US_ASCII : UTF_8));

        assertThat(excuses(baseline, name, failure(message))).as(line).isTrue();
        assertThat(excuses(baseline, name, failure("other " + message))).as(line).isFalse();
        assertThat(List.of("x" + name, name + "[2]")).as(line)
                .noneMatch(other -> excuses(baseline, other, failure(message)));
    }

    @Test
    void aMessageWithTheSyntaxOfAnEntryIsPrintedWhole() {
        String message = "UserService :: find :: id 42 not found";
        var entry = partOf("a.B.c", failure(message)).entry();

        assertThat(entry.line()).startsWith("a.B.c :: ").contains(message);
        assertThat(BaselineEntry.parse(entry.line())).contains(entry);
    }

    @ParameterizedTest
    @ValueSource(strings = {"inventory", "inventory.Shop", "sells_all", "warehouse", "Warehouse.take",
        "hunter2-canary"})
    void aSecretNeitherShowsNorBreaksTheEntry(String secret) throws IOException {
        String name = "inventory.Shop.sells_all";
        String message = "the warehouse has rejected " + secret + " today";
        Baseline baseline;
        try {
            Secrets.learn("DB_PASSWORD", secret);
            String line = Secrets.mask(partOf(name, failure(message)).entry().line());
            baseline = saved(line.getBytes(UTF_8));
            assertThat(line).contains("has rejected *** today");
            assertThat(excuses(baseline, name, failure(message))).as(line).isTrue();
        } finally {
            Secrets.forget();
            Secrets.learnAll(System.getenv());
        }
        assertThat(excuses(baseline, name, failure(message))).isTrue();
        assertThat(excuses(baseline, "inventory.Shop.sells_one", failure(message))).isFalse();
    }

    private static Throwable failure(String message) {
        var error = new AssertionError(message);
        error.setStackTrace(
                new StackTraceElement[] {new StackTraceElement("inventory.Warehouse", "take", "Warehouse.java", 1)});
        return error;
    }

    private static FailurePart partOf(String name, Throwable thrown) {
        var part = new FailureParts(IDS, BaselineEntry.printable(name), "", Symptoms.NONE).of(thrown).getFirst();
        return part.as(part.id().needing(List.of(Need.DELAY.lasting(1_000))));
    }

    private static boolean excuses(Baseline baseline, String name, Throwable thrown) {
        var part = partOf(name, thrown);
        return baseline.entriesFor(part.entry().test()).stream().anyMatch(entry -> entry.excuses(thrown, part));
    }

    private static Baseline saved(byte[] content) throws IOException {
        Path file = Files.write(Files.createTempFile("baseline", ".txt"), content);
        try {
            return Baseline.read(file);
        } finally {
            Files.delete(file);
        }
    }
}
