package dev.detsim.fs.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DiskProfile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each state in which a real file system was seen after a loss of power is one that a simulated disk may be in, after as many
 * calls. Left out are appends of a megabyte, which leave several gaps where a simulated disk has one.
 */
@Tag("slow")
class CrashStatesTest {
    private static final Pattern RUN = Pattern.compile("(old|new|zero|torn\\(([\\w,]+)\\)):\\d+");
    private final Map<String, String> scripts = new TreeMap<>();
    private final List<Seen> seen = new ArrayList<>();

    /** A state, and after how many calls it was seen. */
    private record Seen(String workload, String fileSystem, String state, List<Integer> calls) {
    }

    CrashStatesTest() throws IOException {
        try (InputStream table = CrashStatesTest.class.getResourceAsStream("/crash-states.tsv")) {
            new String(table.readAllBytes(), StandardCharsets.UTF_8).lines().map(line -> line.split("\t"))
                    .forEach(this::read);
        }
    }

    private void read(String[] row) {
        if (row.length == 3) {
            scripts.put(row[1], row[2]);
        } else if (row.length == 4 && !row[0].equals("workload") && !row[2].equals("unmountable")) {
            List<Integer> calls = Pattern.compile("(\\d+):").matcher(row[3]).results()
                    .map(call -> Integer.parseInt(call.group(1))).toList();
            seen.add(new Seen(row[0], row[1], row[2], calls));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS", "BTRFS"})
    void whatWasSeenMayHappen(DiskProfile profile) {
        List<String> missing = new ArrayList<>();
        for (String workload : scripts.keySet()) {
            if (!workload.startsWith("append-1m")) {
                missing.addAll(missing(workload, profile));
            }
        }
        assertThat(missing).isEmpty();
    }

    private List<String> missing(String name, DiskProfile profile) {
        Workload workload = new Workload(scripts.get(name), profile);
        Map<Integer, Set<String>> possible = new TreeMap<>();
        List<String> missing = new ArrayList<>();
        for (Seen state : seen) {
            if (state.workload.equals(name) && state.fileSystem.equals(profile.name().toLowerCase(Locale.ROOT))) {
                for (int calls : state.calls) {
                    Set<String> states =
                            possible.computeIfAbsent(Math.min(calls, workload.calls()), workload::statesAfter);
                    if (!contains(states, state.state)) {
                        missing.add(name + " after " + calls + ": " + state.state);
                    }
                }
            }
        }
        return missing;
    }

    private static boolean contains(Set<String> states, String state) {
        return states.contains(state)
                || state.contains("torn") && states.stream().anyMatch(form(state).asMatchPredicate());
    }

    /** A torn part is a mix of sectors: what matches it consists of runs of these kinds. */
    private static Pattern form(String state) {
        Matcher runs = RUN.matcher(state);
        StringBuilder form = new StringBuilder();
        int at = 0;
        while (runs.find()) {
            form.append(Pattern.quote(state.substring(at, runs.start())));
            form.append(runs.group(2) == null ? Pattern.quote(runs.group())
                    : "(?:(?:" + runs.group(2).replace(',', '|') + "):\\d+ ?)+");
            at = runs.end();
        }
        return Pattern.compile(form + Pattern.quote(state.substring(at)));
    }
}
