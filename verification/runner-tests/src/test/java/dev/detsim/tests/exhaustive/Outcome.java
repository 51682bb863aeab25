package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** What a simulation has printed, and its failure if it has one. */
record Outcome(String printed, Optional<String> failure) {
    /** Runs a simulation with options that alternate between names, without their prefix, and values. */
    static Outcome of(Class<?> programs, String name, String... options) {
        var method = Stream.of(programs.getDeclaredMethods()).filter(one -> one.getName().equals(name)).findFirst()
                .orElseThrow();
        var settings = new TreeMap<>(Map.of("detsim.races", "off", "detsim.explain", "0"));
        for (int i = 0; i < options.length; i += 2) {
            settings.put("detsim." + options[i], options[i + 1]);
        }
        var usual = System.err;
        var text = new ByteArrayOutputStream();
        System.setErr(new PrintStream(text, true, StandardCharsets.UTF_8));
        try {
            var failure = EngineTestKit.engine("detsim").selectors(selectMethod(programs, method))
                    .configurationParameters(settings).execute()
                    .allEvents().failed().stream()
                    .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                    .map(Throwable::toString).findFirst();
            return new Outcome(text.toString(StandardCharsets.UTF_8), failure);
        } finally {
            System.setErr(usual);
        }
    }

    /** Returns the output of a simulation that must pass. */
    String passed() {
        assertThat(failure).as(printed).isEmpty();
        return printed;
    }

    /** Returns the output and the report of a simulation that must fail. */
    String failed() {
        assertThat(failure).as(printed).isPresent();
        return printed + failure.orElseThrow();
    }

    /** Returns the text of the file with all findings of a search by call site. */
    String findingsFile() throws IOException {
        return Files.readString(
                Path.of(printed.lines().filter(line -> line.endsWith("-findings.txt")).findFirst().orElseThrow()
                        .replaceFirst("[^:]*: ", "")));
    }

    /** Returns the file of the first failing case. */
    String plan() {
        return printed.lines().map(String::strip).filter(line -> line.startsWith("plan: ")).findFirst().orElseThrow()
                .substring("plan: ".length());
    }
}
