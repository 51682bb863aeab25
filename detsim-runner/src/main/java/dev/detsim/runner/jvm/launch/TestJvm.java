package dev.detsim.runner.jvm.launch;

import java.util.Optional;

/** The test JVM that a daemon serves. Other JVMs that run simulations find their build among their ancestors. */
public final class TestJvm {
    private static volatile Optional<ProcessHandle> client = Optional.empty();

    private TestJvm() {
    }

    /** Notes the test JVM of a daemon's next build, and forgets what lasted for the previous build. */
    public static void serve(long pid) {
        client = ProcessHandle.of(pid);
        BuildMemory.clear();
    }

    /** Returns the process that this JVM works for. */
    public static Optional<ProcessHandle> parent() {
        return client.or(ProcessHandle.current()::parent);
    }
}
