package dev.detsim.junit.plain;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

/**
 * The main class of a JVM that has nothing of detsim but the {@link #classes} of this package. The runner's
 * {@code ProjectRun} describes the files through which it communicates.
 */
public final class PlainLauncher implements TestExecutionListener {
    private static final int MOST_CAUSES = 16;
    /** Maximum length of a name or an exception's text, in characters. */
    private static final int LONGEST_TEXT = 2000;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream results = new DataOutputStream(bytes);
    private boolean hasStartedEngine;

    private PlainLauncher() {
    }

    /** Returns the names of the classes that the JVM needs. Loading them here would need their test frameworks. */
    public static List<String> classes() {
        return Stream.of("PlainLauncher", "OldTestNg", "OldJUnit", "OldJUnit$Selection")
                .map(name -> "dev.detsim.junit.plain." + name).collect(Collectors.toList());
    }

    /** Runs the tests of the class {@code arguments[1]} that the directory {@code arguments[0]} selects. */
    public static void main(String[] arguments) {
        try {
            endWithParent();
            Path directory = Paths.get(arguments[0]);
            PlainLauncher listener = new PlainLauncher();
            listener.run(directory, arguments[1]);
            Files.write(directory.resolve("results"), listener.bytes.toByteArray());
        } catch (Exception | LinkageError e) {
            System.err.println("detsim: cannot run the tests on the project's own JDK: " + e);
        } finally {
            System.exit(0); // Tests may have left threads running.
        }
    }

    /** An engine refuses an old version of its framework before it starts. The other engines stay out, because one of them may do so too. */
    private void run(Path directory, String testClass) throws IOException, ClassNotFoundException {
        List<UniqueId> leaves = ids(directory.resolve("leaves"));
        String engine = leaves.get(0).getEngineId().orElse("");
        List<DiscoverySelector> selectors = new ArrayList<>();
        ids(directory.resolve("ids")).forEach(id -> selectors.add(DiscoverySelectors.selectUniqueId(id)));
        if (selectors.isEmpty()) {
            selectors.add(DiscoverySelectors.selectClass(testClass));
        }
        boolean isTestNg = engine.equals("testng");
        boolean mayBeOld = isTestNg || engine.equals("junit-vintage");
        try {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selectors)
                    .filters(EngineFilter.includeEngines(engine)).configurationParameters(parameters(directory))
                    .build(), this);
        } catch (RuntimeException | LinkageError e) {
            if (hasStartedEngine || !mayBeOld) {
                throw e;
            }
        }
        if (!hasStartedEngine && mayBeOld) {
            bytes.reset();
            writeAll(isTestNg ? OldTestNg.run(leaves) : OldJUnit.run(leaves));
        }
    }

    /** The containers count as passed if no test has failed. */
    private void writeAll(Map<UniqueId, TestExecutionResult> tests) {
        tests.forEach((id, result) -> write(id.toString(), id.toString(), id.toString(), true, result));
        if (tests.values().stream().noneMatch(result -> result.getStatus() == TestExecutionResult.Status.FAILED)) {
            tests.keySet().stream().map(UniqueId::toString).map(id -> id.substring(0, id.lastIndexOf('/'))).distinct()
                    .forEach(id -> write(id, id, id, false, TestExecutionResult.successful()));
        }
    }

    /** The parent keeps the standard input open and writes nothing, so the input ends when the parent does. */
    private static void endWithParent() {
        InputStream fromParent = System.in;
        System.setIn(new ByteArrayInputStream(new byte[0]));
        Thread watcher = new Thread(() -> {
            try {
                fromParent.read();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                Runtime.getRuntime().halt(1);
            }
        }, "detsim-parent");
        watcher.setDaemon(true);
        watcher.start();
    }

    private static List<UniqueId> ids(Path file) throws IOException {
        Properties ids = load(file);
        return IntStream.range(0, ids.size()).mapToObj(i -> UniqueId.parse(ids.getProperty(Integer.toString(i), "")))
                .collect(Collectors.toList());
    }

    private static Map<String, String> parameters(Path directory) throws IOException {
        Map<String, String> parameters = new HashMap<>();
        load(directory.resolve("parameters")).forEach((key, value) -> parameters.put((String) key, (String) value));
        return parameters;
    }

    private static Properties load(Path file) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        }
        return properties;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        hasStartedEngine |= test.getParentId().isPresent();
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, @Nullable String reason) {
        executionStarted(test);
        executionFinished(test, TestExecutionResult.aborted(new TestAbortedException(String.valueOf(reason))));
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        write(test.getUniqueId(), test.getDisplayName(), test.getLegacyReportingName(), test.isTest(), result);
    }

    private void write(String id, String displayName, String legacyName, boolean isTest, TestExecutionResult result) {
        List<Throwable> chain = new ArrayList<>();
        Throwable thrown = result.getThrowable().orElse(null);
        if (thrown == null && result.getStatus() == TestExecutionResult.Status.FAILED) {
            thrown = new AssertionError("failed without an exception");
        }
        for (; thrown != null && chain.size() < MOST_CAUSES; thrown = thrown.getCause()) {
            chain.add(thrown);
        }
        try {
            results.writeUTF(id);
            results.writeUTF(shortened(displayName));
            results.writeUTF(shortened(legacyName));
            results.writeBoolean(isTest);
            results.writeBoolean(result.getStatus() == TestExecutionResult.Status.ABORTED);
            results.writeInt(chain.size());
            for (Throwable link : chain) {
                write(link);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_TEXT));
    }

    private void write(Throwable thrown) throws IOException {
        results.writeUTF(thrown.getClass().getName());
        results.writeUTF(shortened(thrown.toString()));
        StackTraceElement[] frames = thrown.getStackTrace();
        results.writeInt(frames.length);
        for (StackTraceElement frame : frames) {
            results.writeUTF(frame.getClassName());
            results.writeUTF(frame.getMethodName());
            results.writeInt(frame.getLineNumber());
        }
    }
}
