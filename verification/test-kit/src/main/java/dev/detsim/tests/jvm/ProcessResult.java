package dev.detsim.tests.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The end of a process that a test has started.
 *
 * @param status its exit status, or {@link #TIMED_OUT}
 * @param output its standard output and standard error
 */
public record ProcessResult(List<String> command, int status, String output) {
    /** The status of a process that was killed at its time limit. */
    public static final int TIMED_OUT = -1;
    static final Duration NO_LIMIT = Duration.ofDays(1);

    /** Runs a process to its end, with an empty standard input. */
    public static ProcessResult of(ProcessBuilder builder) throws IOException, InterruptedException {
        return of(builder, NO_LIMIT);
    }

    /** The output goes to a file, because a daemon that the process leaves behind would keep a pipe open. */
    static ProcessResult of(ProcessBuilder builder, Duration limit) throws IOException, InterruptedException {
        Path log = Files.createTempFile("process", ".log");
        try {
            int status = await(builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), limit);
            return new ProcessResult(builder.command(), status, new String(Files.readAllBytes(log), UTF_8));
        } finally {
            Files.delete(log);
        }
    }

    private static int await(Process process, Duration limit) throws IOException, InterruptedException {
        try {
            process.getOutputStream().close();
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS) ? process.exitValue() : TIMED_OUT;
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
            }
        }
    }

    /** Returns the first group of a pattern that the text must contain. */
    public static String found(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst()
                .orElseThrow(() -> new AssertionError("no match for [" + pattern + "] in:\n" + text)).group(1);
    }

    /** Returns the first group of each match of a pattern, sorted and without duplicates. */
    public static List<String> foundAll(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).distinct().sorted()
                .toList();
    }

    /** Returns the lines of the output. */
    public List<String> lines() {
        return output.lines().toList();
    }

    /** Returns the lines of the output, and fails unless the status is 0. */
    public List<String> succeeded() {
        return status == 0 ? lines() : fail();
    }

    /** Fails with the command, its status and its output. */
    public List<String> fail() {
        throw new AssertionError(command + " ended with [" + status + "]: " + output);
    }
}
