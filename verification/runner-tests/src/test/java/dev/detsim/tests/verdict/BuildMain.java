package dev.detsim.tests.verdict;

import dev.detsim.agent.AgentException;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.tests.sharing.SharedJvms;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs tests as a build tool does. The request and the results are files in the directory of a {@link Build}. */
final class BuildMain implements TestExecutionListener {
    /** The system property that gives the builds of a JVM the effect of {@link SharesJvms}. */
    static final String SHARES_JVMS = "verdict.sharesJvms";

    private final List<String> results = new ArrayList<>();
    private boolean hasFailure;

    /** Runs one build for each directory, and exits with 1 if JUnit reports any failure. */
    public static void main(String[] directories) throws Exception {
        if (Boolean.getBoolean(SHARES_JVMS)) {
            SharedJvms.enable();
        }
        int status = 0;
        for (String directory : directories) {
            int own = run(Path.of(directory));
            Files.writeString(Path.of(directory, "status.txt"), Integer.toString(own));
            status |= own;
        }
        System.exit(status);
    }

    static int run(Path directory) throws IOException, ClassNotFoundException {
        var request = LauncherDiscoveryRequestBuilder.request().filters(EngineFilter.excludeEngines("jqwik"));
        for (String test : Files.readAllLines(directory.resolve("tests.txt"))) {
            request.selectors(select(test));
        }
        Files.readAllLines(directory.resolve("options.txt")).stream().map(line -> line.split("=", 2))
                .forEach(option -> request.configurationParameter("detsim." + option[0], option[1]));
        var listener = new BuildMain();
        var out = System.out;
        var err = System.err;
        System.setProperty(SummaryRow.DIRECTORY, directory.resolve("table").toString());
        try (var console = new PrintStream(directory.resolve("console.txt").toFile(), StandardCharsets.UTF_8)) {
            System.setOut(console);
            System.setErr(console);
            listener.execute(request.build());
        } finally {
            System.setOut(out);
            System.setErr(err);
            System.clearProperty(SummaryRow.DIRECTORY);
        }
        Files.write(directory.resolve("junit.txt"), listener.results);
        return listener.hasFailure ? 1 : 0;
    }

    /** A build tool also fails if the end of the launcher's session throws. */
    private void execute(LauncherDiscoveryRequest request) {
        try {
            LauncherFactory.create().execute(request, this);
        } catch (AgentException unchecked) {
            System.err.println(unchecked.getMessage());
            hasFailure = true;
        }
    }

    private static DiscoverySelector select(String test) throws ClassNotFoundException {
        String[] parts = test.split("#");
        Class<?> type = Class.forName(parts[0], false, BuildMain.class.getClassLoader());
        return parts.length == 1 ? DiscoverySelectors.selectClass(type)
                : DiscoverySelectors.selectMethod(type, Stream.of(type.getDeclaredMethods())
                        .filter(method -> method.getName().equals(parts[1])).findFirst().orElseThrow());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        add(test, TestExecutionResult.Status.ABORTED);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest() || result.getThrowable().isPresent()) {
            add(test, result.getStatus());
        }
        result.getThrowable().ifPresent(System.err::println);
    }

    private void add(TestIdentifier test, TestExecutionResult.Status status) {
        String name = test.getSource().orElse(null) instanceof MethodSource method
                ? method.getClassName() + "." + method.getMethodName() : test.getLegacyReportingName();
        results.add(name + " " + status);
        hasFailure |= status == TestExecutionResult.Status.FAILED;
    }
}
