package dev.detsim.spark;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Follows the file in which a running shard records its events, one JSON object per line. */
final class ShardEvents {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private long position;

    /**
     * An event of the shard.
     *
     * @param isDone whether the shard has stored the results of a test
     * @param text   the line to print for it
     */
    record Event(boolean isDone, String text) {
    }

    ShardEvents(Path results, int shard) {
        this.file = results.resolve("shard-" + shard + ".jsonl");
    }

    /** Returns the events that have been added since the last call. A line that is still being written is left for the next call. */
    List<Event> next() throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        byte[] added;
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            added = in.readAllBytes();
        }
        var events = new ArrayList<Event>();
        int start = 0;
        for (int end = 0; end < added.length; end++) {
            if (added[end] == '\n') {
                var event = JSON.readTree(added, start, end - start);
                events.add(new Event(event.path("status").asText().equals("done"), event.path("text").asText()));
                start = end + 1;
            }
        }
        position += start;
        return List.copyOf(events);
    }
}
