package dev.detsim.runner.output;

import dev.detsim.runner.common.Subject;
import dev.detsim.runner.run.RunFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The file of {@code detsim.stepsTo}. */
public final class StepsFile {
    private StepsFile() {
    }

    /** Appends the steps to these tests' failures to a file, and writes the generated JUnit tests beside it. */
    public static void add(Path file, Subject subject, List<TestReport> tests) {
        RunFiles.addSteps(file,
                tests.stream()
                        .flatMap(test -> test.issue().stream().map(steps -> steps + plainTest(file, subject, test)))
                        .collect(Collectors.joining("\n")));
    }

    private static String plainTest(Path file, Subject subject, TestReport test) {
        return subject.setUpMethods().flatMap(before -> OrderTest.write(subject.type(), before, test, file))
                .map(written -> """
                        `%s` is a plain JUnit test that reproduces the failure without detsim.

                        """.formatted(written.getFileName())).orElse("");
    }
}
