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
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of a JVM that has nothing of detsim but this one class file, so it can have no nested classes. The runner's
 * {@code ProjectRun} describes the files through which it communicates.
 */
public final class PlainLauncher implements TestExecutionListener {
    private static final int MOST_CAUSES = 16;
    /** Maximum length of an exception's text, in characters. */
    private static final int LONGEST_TEXT = 2000;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream results = new DataOutputStream(bytes);

    private PlainLauncher() {
    }

    /** Runs the tests of the class {@code arguments[1]} that the directory {@code arguments[0]} selects. */
    public static void main(String[] arguments) throws IOException {
        try {
            endWithParent();
            Path directory = Paths.get(arguments[0]);
            PlainLauncher listener = new PlainLauncher();
            LauncherFactory.create().execute(
                    LauncherDiscoveryRequestBuilder.request().selectors(selectors(directory, arguments[1]))
                            .filters(EngineFilter.excludeEngines("detsim"))
                            .configurationParameters(parameters(directory)).build(),
                    listener);
            Files.write(directory.resolve("results"), listener.bytes.toByteArray());
        } finally {
            System.exit(0); // Tests may have left threads running.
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

    private static List<DiscoverySelector> selectors(Path directory, String testClass) throws IOException {
        List<DiscoverySelector> selectors = new ArrayList<>();
        Properties ids = load(directory.resolve("ids"));
        for (int i = 0; i < ids.size(); i++) {
            selectors.add(DiscoverySelectors.selectUniqueId(ids.getProperty(Integer.toString(i), "")));
        }
        if (selectors.isEmpty()) {
            selectors.add(DiscoverySelectors.selectClass(testClass));
        }
        return selectors;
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
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            return;
        }
        List<Throwable> chain = new ArrayList<>();
        Throwable thrown = result.getThrowable().orElse(null);
        if (thrown == null && result.getStatus() == TestExecutionResult.Status.FAILED) {
            thrown = new AssertionError("failed without an exception");
        }
        for (; thrown != null && chain.size() < MOST_CAUSES; thrown = thrown.getCause()) {
            chain.add(thrown);
        }
        try {
            results.writeUTF(test.getUniqueId());
            results.writeInt(chain.size());
            for (Throwable link : chain) {
                write(link);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(Throwable thrown) throws IOException {
        String text = thrown.toString();
        results.writeUTF(thrown.getClass().getName());
        results.writeUTF(text.substring(0, Math.min(text.length(), LONGEST_TEXT)));
        StackTraceElement[] frames = thrown.getStackTrace();
        results.writeInt(frames.length);
        for (StackTraceElement frame : frames) {
            results.writeUTF(frame.getClassName());
            results.writeUTF(frame.getMethodName());
            results.writeInt(frame.getLineNumber());
        }
    }
}
