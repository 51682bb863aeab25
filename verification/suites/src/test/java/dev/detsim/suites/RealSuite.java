package dev.detsim.suites;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tests that a project has published as a jar, which is on the class path.
 *
 * @param name    the name that the file of the jar begins with
 * @param classes a pattern of the classes that run
 */
record RealSuite(String name, String classes) {
    /** Those with threads in them, but for what takes minutes of processor time, fills the heap, or needs an old Mockito. */
    static final List<RealSuite> ALL = List.of(
            new RealSuite("commons-dbcp2", "(?!.*(TestDriverAdapterCPDS|TestSharedPoolDataSource)$).*"),
            new RealSuite("commons-io", ".*([.]monitor[.].*|(Queue|Pipe|Tailer|Thrott|Observable|Tee)[A-Za-z]*Test)"),
            new RealSuite("commons-lang3", ".*[.]concurrent[.].*"),
            new RealSuite("commons-pool2",
                    "(?!.*(Performance|DefaultPooledObject|GenericKeyedObjectPool|SoftRefOutOfMemory)(Test)?$).*"),
            new RealSuite("curator-recipes", ".*(Barrier|Mutex|ReadWriteLock)"),
            new RealSuite("httpcore", "(?!.*(ConnectionBase|InOutBuffers|ConnPool|RequestExecutor|TestHttpService)$)"
                    + ".*[.]Test.*"),
            new RealSuite("netty-transport", "io[.]netty[.]channel[.](nio|pool|group|embedded|Default|Sing).*"),
            new RealSuite("ratis-test",
                    ".*[.]simulation[.]Test(LeaderElection|RetryCache|GroupInfo|ServerPauseResume|RaftSnapshot).*"));

    /**
     * Curator's test has a race condition with ZooKeeper's {@code injectSessionExpiration}, which some seeds hit. It is confirmed on a plain
     * JVM; see {@code docs/findings.md}.
     */
    private static final Pattern KNOWN_BUG =
            Pattern.compile("(?s).*\\.TestInterProcessSemaphoreMutex]/\\[method:testKilledSession\\(\\)] "
                    + "[^\n]*AssertionFailedError: expected: <true>[^\n]*\n[^\n]*\\(TestInterProcessMutexBase\\.java:172\\).*");

    /** Returns whether the report on a test shows the failure of a confirmed bug in the suite's project. */
    static boolean isKnownBug(String testId, String report) {
        return KNOWN_BUG.matcher(testId + " " + report).matches();
    }

    /** Returns whether its tests depend on real timeouts, so that one of them can fail on a plain JVM even on an idle machine. */
    boolean isFlakyInRealTime() {
        return name.equals("ratis-test");
    }

    /** The top-level classes, in the order of their names. */
    List<String> types() throws IOException {
        try (var jar = new JarFile(jar())) {
            return jar.stream().map(JarEntry::getName).filter(file -> file.matches("[^$-]+\\.class"))
                    .map(file -> file.substring(0, file.length() - ".class".length()).replace('/', '.'))
                    .filter(type -> type.matches(classes)).sorted().toList();
        }
    }

    private File jar() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(File::new)
                .filter(file -> file.getName().matches(name + "-[0-9].*-tests?\\.jar")).findFirst().orElseThrow();
    }

    @Override
    public String toString() {
        return name;
    }
}
