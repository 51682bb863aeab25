package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.build.PerBuild;
import dev.detsim.runner.common.Figures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the line of each seed into a file, with the name of its test, and passes everything on to another listener. A build may run its
 * tests in several JVMs, also at the same time: each replaces what earlier ones have left of its own tests, and nothing else.
 */
public final class HashFile implements Listener {
    private static final Set<String> MADE_ANEW = PerBuild.set();
    private static final Pattern LINE = Pattern.compile("detsim: (.+): seed -?\\d+ (passed|failed): .*");
    private final Path file;
    private final String test;
    private final Listener next;

    /** For the seeds of a test of this name. */
    public HashFile(String file, String test, Listener next) {
        this.file = Path.of(file).toAbsolutePath();
        this.test = test;
        this.next = next;
        change(MADE_ANEW.add(this.file + " " + test) ? this::removeOwn : _ -> {
        });
    }

    /** What is done with the file while no other JVM does anything with it. */
    @FunctionalInterface
    private interface Change {
        void to(FileChannel open) throws IOException;
    }

    private void change(Change change) {
        // A lock of a file is that of a JVM, not of a thread.
        synchronized (MADE_ANEW) {
            try (var open = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
                    StandardOpenOption.WRITE); var _ = open.lock()) {
                change.to(open);
            } catch (IOException e) {
                throw new UncheckedIOException("detsim.hashes [" + file
                        + "]: expected a writable file. Check that its directory exists, is writable and has free space.",
                        e);
            }
        }
    }

    private void removeOwn(FileChannel open) throws IOException {
        var old = new String(Channels.newInputStream(open).readAllBytes(), StandardCharsets.UTF_8);
        open.truncate(0);
        append(open, old.lines().filter(this::isOfAnother).map(line -> line + "\n").collect(Collectors.joining()));
    }

    private boolean isOfAnother(String line) {
        var form = LINE.matcher(line);
        return form.matches() && !form.group(1).equals(test);
    }

    private static void append(FileChannel open, String text) throws IOException {
        var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        open.position(open.size());
        while (bytes.hasRemaining()) {
            open.write(bytes);
        }
    }

    @Override
    public void ran(RunResult result) {
        // This is a file format, which LINE reads back: it must not follow the wording of the console.
        var line = "detsim: %s: seed %d %s: %s, %s simulated, hash %s\n".formatted(test, result.seed(),
                result.passed() ? "passed" : "failed", Figures.count(result.steps(), "step"),
                Figures.seconds(result.nanos()), Figures.hash(result.hash()));
        change(open -> append(open, line));
        next.ran(result);
    }

    @Override
    public void went(Tally tally) {
        next.went(tally);
    }

    @Override
    public Duration patience() {
        return next.patience();
    }
}
