package dev.detsim.runner.output;

import dev.detsim.core.build.PerBuild;
import dev.detsim.core.plan.EditedText;
import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.exchange.Json;
import dev.detsim.runner.jvm.Fingerprints;
import dev.detsim.runner.output.TestReport.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file of {@code detsim.report}. A build may run its tests in several JVMs, also at the same time, and each adds what became of its
 * own. What earlier builds have left is taken out: all of it, or, where nobody knows when this build began, what they say of the same test.
 * An unfinished entry stays until the next entry for the same subject replaces it.
 */
public final class ReportFile {
    /** What is written here can be read with the schema of this number, whatever members come to it later. */
    static final int VERSION = 2;
    private static final String UNFINISHED = "unfinished";
    /** The tests of which this JVM has written something, and where. */
    private static final Set<String> OWN = PerBuild.set();

    private final Path file;
    private final Optional<Instant> start;

    /** A file for a build that has begun at {@code start}, if that is known. */
    public ReportFile(String file, Optional<Instant> start) {
        this.file = Path.of(file).toAbsolutePath();
        this.start = start;
    }

    /** Adds these, after those that are there. With none, it makes the file or takes out what is old. */
    public void add(List<TestReport> reports) {
        add(reports, Set.of());
    }

    /** Adds entries, and also removes the unfinished ones of some subjects, each given by its module and its name. */
    public void add(List<TestReport> reports, Set<List<String>> ended) {
        // A lock of a file is that of a JVM, not of a thread.
        synchronized (OWN) {
            try (var open = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
                    StandardOpenOption.WRITE); var _ = open.lock()) {
                EditedText.checkSize(file, open.size());
                var old = new String(Channels.newInputStream(open).readAllBytes(), StandardCharsets.UTF_8);
                write(open, text(old, reports, ended));
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "detsim.report [%s]: expected a writable file. Check the path, its permissions and the free space."
                                .formatted(file),
                        e);
            }
        }
    }

    /** Writes once, padded with spaces to the old length: the file is valid JSON even if the JVM is killed before it is truncated. */
    private static void write(FileChannel open, String text) throws IOException {
        var length = text.getBytes(StandardCharsets.UTF_8).length;
        var padding = " ".repeat(Math.toIntExact(Math.max(0, open.size() - length)));
        // The file first grows by spaces, so that a full disk leaves the old report intact.
        writeAt(open, open.size(), " ".repeat(Math.toIntExact(Math.max(0, length - open.size()))));
        writeAt(open, 0, text + padding);
        open.truncate(length);
    }

    private static void writeAt(FileChannel open, long position, String text) throws IOException {
        var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        open.position(position);
        while (bytes.hasRemaining()) {
            open.write(bytes);
        }
    }

    private List<Map<String, Object>> kept(String text, List<TestReport> reports) {
        try {
            return text.isBlank() ? List.of() : read(text).stream().filter(test -> isKept(test, reports)).toList();
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException("""
                    detsim.report [%s]: expected a new file or a report written by detsim.report (%s). Delete the \
                    file, or choose another name.""".formatted(file, e.getMessage()), e);
        }
    }

    /** The tests of a report in any format, each with the members that the schema names. */
    @SuppressWarnings("unchecked") // "tests" is a list of objects in all versions
    public static List<Map<String, Object>> read(String text) {
        if (Json.read(text) instanceof Map<?, ?> report && report.containsKey("detsim")
                && report.get("tests") instanceof List<?> tests) {
            int version = report.get("version") instanceof BigDecimal number ? number.intValue() : 1;
            if (version > VERSION) {
                throw new IllegalArgumentException(
                        "it has format %d, and this version of detsim reads formats 1 to %d".formatted(version,
                                VERSION));
            } else if (tests.stream().allMatch(Map.class::isInstance)) {
                var entries = (List<Map<String, Object>>) tests;
                return version == VERSION ? entries : entries.stream().map(OlderReports::upgrade).toList();
            }
        }
        throw new IllegalArgumentException("it has no list of tests");
    }

    /** Returns whether an entry that {@link #read} has returned belongs to a sweep that has not come to its end. */
    public static boolean isUnfinished(Map<String, Object> test) {
        return Boolean.TRUE.equals(test.get(UNFINISHED));
    }

    private String text(String old, List<TestReport> reports, Set<List<String>> ended) {
        var kept = kept(old, reports).stream().filter(test -> !isUnfinished(test)
                || !ended.contains(List.of(String.valueOf(test.get("module")), String.valueOf(test.get("subject")))))
                .toList();
        reports.forEach(report -> OWN.add(key(report.module(), report.test())));
        var failed = Stream.concat(kept.stream().filter(test -> Verdict.FAILED.toString().equals(test.get("verdict")))
                .map(test -> test.get("test")),
                reports.stream().filter(report -> report.verdict() == Verdict.FAILED).map(TestReport::test));
        var whole = new LinkedHashMap<String, Object>();
        whole.put("detsim", Fingerprints.version());
        whole.put("version", VERSION);
        if (kept.stream().anyMatch(ReportFile::isUnfinished)
                || reports.stream().anyMatch(report -> report.unfinished().isPresent())) {
            whole.put(UNFINISHED, true);
        }
        whole.put("failed", failed.distinct().toList());
        whole.put("tests", Stream.concat(kept.stream().map(Json::unchanged), reports.stream()).toList());
        return Json.write(whole) + "\n";
    }

    private boolean isKept(Map<String, Object> test, List<TestReport> reports) {
        if (isUnfinished(test) && reports.stream().anyMatch(report -> report.module().equals(test.get("module"))
                && report.subject().equals(test.get("subject")))) {
            return false;
        }
        if (start.isPresent()) {
            return !Instant.parse(String.valueOf(test.get("began"))).isBefore(start.get());
        }
        var key = key(String.valueOf(test.get("module")), String.valueOf(test.get("test")));
        return OWN.contains(key)
                || reports.stream().noneMatch(report -> key.equals(key(report.module(), report.test())));
    }

    private String key(String module, String test) {
        return "%s %s %s".formatted(file, module, Secrets.maskTestName(test));
    }
}
