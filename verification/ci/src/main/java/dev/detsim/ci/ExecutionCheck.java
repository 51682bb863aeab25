package dev.detsim.ci;

import dev.detsim.ci.Reports.Outcome;
import dev.detsim.ci.Reports.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a build has executed each selected test. Maven passes if a test was skipped, or if a name has matched nothing. */
final class ExecutionCheck {
    static final String FILE = ".ci/skips";
    /** Only this entry also excuses a missing result, because Surefire reports just one method of a class that aborts. */
    private static final String ALL_METHODS = "*";

    /** The rows of the file: a class, and a method or {@code *}. */
    private final List<List<String>> allowedSkips;
    private final List<Result> results;

    ExecutionCheck(Path root, Reports reports) {
        allowedSkips = TextFiles.rows(root.resolve(FILE), "CLASS", "METHOD");
        results = reports.results();
    }

    /** Returns a message for each test that has failed or was skipped, and for each selected method without a result. */
    List<String> problems(List<TestClass> selected, Tier tier) {
        Set<String> reported =
                results.stream().map(result -> result.classId() + "#" + result.method()).collect(Collectors.toSet());
        var missing = selected.stream().flatMap(type -> type.methods(tier).stream()
                .filter(method -> !reported.contains(type.id() + "#" + method) && !maySkip(type.id(), ALL_METHODS))
                .map(method -> "[%s#%s] has no result. Check its tags, and that the build includes its module"
                        .formatted(type.id(), method)));
        var failed = having(Outcome.FAILED).map(result -> "[%s] has failed".formatted(result.id()));
        return Stream.of(failed, skipped(), missing).flatMap(some -> some).distinct().toList();
    }

    private Stream<String> skipped() {
        return having(Outcome.SKIPPED)
                .filter(result -> !maySkip(result.classId(), result.method()) && !passesInAnotherExecution(result))
                .map(result -> "[%s] was skipped: %s. Let .ci/run install what it needs, or explain in %s why CI cannot"
                        .formatted(result.id(), result.reason(), FILE));
    }

    /** A module may execute Surefire twice, with a test that applies to only one execution. A disabled method is reported without an index. */
    private boolean passesInAnotherExecution(Result skipped) {
        return having(Outcome.PASSED).anyMatch(other -> other.classId().equals(skipped.classId())
                && !other.suite().equals(skipped.suite())
                && (other.name().equals(skipped.name()) || other.name().startsWith(skipped.name() + "[")));
    }

    private Stream<Result> having(Outcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome);
    }

    private boolean maySkip(String classId, String method) {
        return allowedSkips.stream().anyMatch(row -> TestClass.isNamed(classId, row.get(0))
                && (row.get(1).equals(ALL_METHODS) || row.get(1).equals(method)));
    }
}
