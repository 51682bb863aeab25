package dev.detsim.runner.shard;

import dev.detsim.runner.jvm.Codec;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.KnownFailure;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A shard's part of the fault search, as one line of its result file.
 *
 * @param check   the kind of search
 * @param name    a text that is equal for all shards that have run the same search
 * @param results the search's own record of its cases
 * @param counted the names of the counters that were positive in one of its runs
 * @param known   the number of its runs with each known failure
 */
public record StoredSearch(Check check, String name, Record results, Set<String> counted,
        Map<KnownFailure, Long> known) {
    private static final String KEYWORD = "search ";

    String line() throws IOException {
        return KEYWORD + Base64.getEncoder().encodeToString(Codec.masked(this)) + "\n";
    }

    /** Returns empty for any other line. */
    static Optional<StoredSearch> read(String line) {
        try {
            return !line.startsWith(KEYWORD) ? Optional.empty()
                    : Optional.of(Codec.stored(Base64.getDecoder().decode(line.substring(KEYWORD.length())),
                            StoredSearch.class));
        } catch (IOException | ClassNotFoundException e) {
            throw UnitFile.ofAnotherVersion("the fault search", e);
        }
    }
}
