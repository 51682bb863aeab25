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
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the list of intercepted calls, {@code doors.txt}, against the rewrite rules. */
class DoorsDocumentTest {
    private static final Path REWRITES =
            Repository.ROOT.resolve("detsim-agent/src/main/resources/dev/detsim/agent/rewrites");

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
