package dev.detsim.runner.search.shard;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.jvm.Codec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The results of runs as lines of text. One that passed is in plain words: seed, steps, virtual time and hash, then its counters by the
 * numbers that earlier lines have given them. Any other has all that is known of it, as other JVMs send it.
 */
final class RunLine {
    private static final String COUNTER = "counter ";
    private static final String PASSED = "passed ";
    private static final String WHOLE = "whole ";
    /** So many words stand before the counters. */
    private static final int FIGURES = 5;
    private static final Pattern BREAK = Pattern.compile("\\R");

    private RunLine() {
    }

    /** Whether there is nothing to a run but its figures. */
    private static boolean isPlain(RunResult run) {
        return run.passed() && !run.tainted() && run.races().isEmpty() && run.tests().isEmpty()
                && run.recording().symptoms().likelyBugs().isEmpty()
                && run.recording().input().stream()
                        .allMatch(input -> input.statistics().equals(Recording.Statistics.NONE));
    }

    /** Writes lines, and knows the numbers that it has given to counters. */
    static final class Writer {
        private final Map<String, Integer> numbers = new HashMap<>();

        /** The lines of a run whose world began at this date. */
        String of(RunResult run, Instant date) {
            var unknown = run.counters().keySet().stream().filter(name -> !numbers.containsKey(name)).toList();
            return isPlain(run) && unknown.stream().noneMatch(name -> BREAK.matcher(name).find()) ? plain(run, unknown)
                    : "%s%d %s %s%n".formatted(WHOLE, run.seed(), date, encoded(run));
        }

        private String plain(RunResult run, List<String> unknown) {
            var text = new StringBuilder();
            unknown.forEach(name -> {
                numbers.put(name, numbers.size());
                text.append(COUNTER).append(name).append('\n');
            });
            text.append(PASSED).append(run.seed()).append(' ').append(run.steps()).append(' ').append(run.nanos())
                    .append(' ').append(HexFormat.of().toHexDigits(run.hash()));
            run.counters().forEach(
                    (name, value) -> text.append(' ').append(numbers.get(name)).append('=').append(value.longValue()));
            return text.append('\n').toString();
        }

        private static String encoded(RunResult run) {
            try {
                return Base64.getEncoder().encodeToString(Codec.masked(run));
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
        }
    }

    /** Reads the lines of one file, in their order. */
    static final class Reader {
        private final List<String> names = new ArrayList<>();

        /** The run of a line that ends one; empty if it does not. */
        Optional<RunResult> read(String line) {
            if (line.startsWith(COUNTER)) {
                names.add(line.substring(COUNTER.length()));
            }
            return line.startsWith(PASSED) ? Optional.of(plain(line.split(" ", FIGURES + 1))) : whole(line);
        }

        private RunResult plain(String[] words) {
            return new RunResult(Long.parseLong(words[1]), Optional.empty(), Long.parseLong(words[2]),
                    Long.parseLong(words[3]), HexFormat.fromHexDigitsToLong(words[4]), Recording.NONE,
                    counters(words.length == FIGURES ? "" : words[FIGURES]), List.of(), Map.of());
        }

        /** A sweep has millions of them: they are read where they stand. */
        private SortedMap<String, Long> counters(String text) {
            var counters = new TreeMap<String, Long>();
            for (var next = 0; next < text.length();) {
                var equals = text.indexOf('=', next);
                var space = text.indexOf(' ', equals);
                var end = space < 0 ? text.length() : space;
                counters.put(names.get(Integer.parseInt(text, next, equals, 10)),
                        Long.parseLong(text, equals + 1, end, 10));
                next = end + 1;
            }
            return counters;
        }
    }

    /** The run of a line that has all of it. */
    private static Optional<RunResult> whole(String line) {
        try {
            return line.startsWith(WHOLE)
                    ? Optional.of(Codec.storedResult(Base64.getDecoder().decode(line.split(" ")[3])))
                    : Optional.empty();
        } catch (IOException | ClassNotFoundException other) {
            throw UnitFile.ofAnotherVersion("the result", other);
        }
    }

    /** When the world of such a line began, by its seed; nothing for others. */
    static Map<Long, Instant> date(String line) {
        if (!line.startsWith(WHOLE)) {
            return Map.of();
        }
        var words = line.split(" ", 4);
        return Map.of(Long.valueOf(words[1]), Instant.parse(words[2]));
    }
}
