package dev.detsim.tests.jvm;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Ends the daemons of a test that has given its builds their own {@code XDG_RUNTIME_DIR}. */
public final class DaemonProcesses {
    private static final String LOG = "log-";
    private static final Duration HANG = Duration.ofMinutes(2);

    private DaemonProcesses() {
    }

    /** Returns the names of the files of the daemons of that directory, sorted. */
    public static List<String> files(Path runtimeDirectory) {
        return Stream.ofNullable(runtimeDirectory.resolve("detsim").toFile().listFiles()).flatMap(Stream::of)
                .flatMap(machine -> Stream.ofNullable(machine.list())).flatMap(Stream::of).sorted().toList();
    }

    /** Kills the daemons of that directory, and waits for their end. Each has a log for as long as it lives. */
    public static void endAll(Path runtimeDirectory) {
        files(runtimeDirectory).stream().filter(name -> name.startsWith(LOG))
                .flatMap(name -> ProcessHandle.of(Long.parseLong(name.substring(LOG.length()))).stream())
                .filter(ProcessHandle::destroyForcibly).forEach(DaemonProcesses::awaitEnd);
    }

    /** Waits for a process that is no child of this JVM. In a container, it may stay a zombie, which has no command. */
    public static void awaitEnd(ProcessHandle process) {
        long start = System.nanoTime();
        while (process.isAlive() && process.info().command().isPresent()) {
            if (System.nanoTime() - start > HANG.toNanos()) {
                throw new AssertionError("the process " + process.pid() + " has not ended");
            }
            process.onExit().completeOnTimeout(process, 50, TimeUnit.MILLISECONDS).join();
        }
    }
}
