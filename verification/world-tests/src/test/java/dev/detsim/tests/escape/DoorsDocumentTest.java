package dev.detsim.tests.escape;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.table.RewriteTable;
import dev.detsim.agent.table.Row;
import dev.detsim.tests.docs.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the tables in {@code docs/contributing/intercepted-calls.md} against the list of intercepted calls and the rewrite rules.
 * Run with {@code -Dgolden=write} to regenerate them.
 */
class DoorsDocumentTest {
    private static final Path DOCUMENT = Repository.ROOT.resolve("docs/contributing/intercepted-calls.md");
    private static final Path REWRITES =
            Repository.ROOT.resolve("detsim-agent/src/main/resources/dev/detsim/agent/rewrites");
    private static final String FILE =
            "../../verification/world-tests/src/test/resources/dev/detsim/tests/escape/doors.txt";
    private static final String HEADING = "## Refused and real calls\n";

    @Test
    void theDoorsAreListed() throws IOException {
        String text = Repository.text(DOCUMENT);
        String wanted = text.substring(0, text.indexOf(HEADING)) + HEADING + list();
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(DOCUMENT, wanted);
        }
        assertThat(DOCUMENT).hasContent(wanted);
    }

    /** Those that just work are in the list only. */
    private static String list() {
        List<Door> all = Door.all();
        List<Door> doors = all.stream().filter(door -> door.fate() != Fate.CONTROLLED).toList();
        StringBuilder list = new StringBuilder();
        list.append("\nEach of the ").append(all.size())
                .append(" intercepted calls has a test and an entry in [a list](")
                .append(FILE).append(").\nThe following ").append(doors.size())
                .append(" are refused or real. All others are controlled.\n");
        doors.stream().map(Door::area).distinct().forEach(area -> {
            list.append("\n### ").append(area)
                    .append("\n\n| Call | Handling | Reason |\n| --- | --- | --- |\n");
            doors.stream().filter(door -> door.area().equals(area)).forEach(door -> list.append(row(door)));
        });
        return list.toString();
    }

    private static String row(Door door) {
        return "| " + code(door.call()) + " | " + door.fate().name().toLowerCase(Locale.ROOT) + " | " + door.note()
                + " |\n";
    }

    /** What is no call is written as it is. */
    private static String code(String call) {
        return Stream.of(call.split(" by ")).map(part -> part.matches("(a|an|the|names) .*") ? part : "`" + part + "`")
                .collect(Collectors.joining(" via ")).replace("(\"`", "(…)`");
    }

    /** Of each class that the table refuses something of, the list has at least one door. */
    @Test
    void everyClassThatIsRefusedHasADoor() throws IOException {
        List<String> calls = Door.all().stream().map(Door::call).toList();
        assertThat(refusals()).isNotEmpty().allSatisfy(row -> {
            String type = row.call().substring(0, row.call().lastIndexOf('.', row.call().indexOf('(')));
            assertThat(calls).as(row.describe()).anyMatch(call -> call.contains(type + "."));
        });
    }

    private static List<Row.Refusal> refusals() throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (Stream<Path> all = Files.list(REWRITES)) {
            all.forEach(file -> files.put(file.getFileName().toString(), bytes(file)));
        }
        return RewriteTable.product(files).rows().stream().filter(Row.Refusal.class::isInstance)
                .map(Row.Refusal.class::cast).toList();
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
