package dev.detsim.tests.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.Simulator;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The order in which a directory is listed: none that a program may rely on, but one that stays. */
class ListingTwinsTest {
    private static final int FILES = 30;

    private static Path segments() throws IOException {
        Path directory = Files.createTempDirectory("segments");
        for (int i = 0; i < FILES; i++) {
            Files.createFile(directory.resolve("segment-%03d.log".formatted(i)));
        }
        return directory;
    }

    private static List<String> listed(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @TwinTest(seeds = 3)
    void whatStaysKeepsItsOrder() throws IOException {
        Path directory = segments();
        List<String> before = listed(directory);
        assertThat(directory.toFile().list()).containsExactlyElementsOf(before);
        Files.delete(directory.resolve(before.get(7)));
        Files.createFile(directory.resolve("new"));
        List<String> after = listed(directory).stream().filter(before::contains).toList();
        assertThat(after).containsExactlyElementsOf(before.stream().filter(after::contains).toList());
    }

    /** Recovery that takes the last file for the newest one works under some seeds, and on some nodes, only. */
    @Test
    void seedsAndNodesDiffer() {
        Set<List<String>> orders = new HashSet<>();
        for (long seed = 0; seed < 10; seed++) {
            Simulator.seed(seed).run(sim -> {
                for (Node node : sim.nodes("n", 2)) {
                    node.main(() -> Thread.sleep(Duration.ofSeconds(1))).start();
                    orders.add(node.call(() -> listed(segments())));
                }
            });
        }
        assertThat(orders).hasSize(20);
    }
}
