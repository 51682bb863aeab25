package dev.detsim.maven;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.jvm.launch.ProofLedger;
import dev.detsim.runner.output.table.ClosingTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.jspecify.annotations.Nullable;

/** The results of one goal in all modules of a build. Failing tests fail the build only after the last module, so that the table is complete. */
final class BuildSummary {
    private static final int MOST_NAMED = 5;

    /** The rows, as lines. */
    private final List<String> rows;
    private final Set<String> failedTests;
    private final List<String> failures;
    /** The modules that each warning concerns. */
    private final Map<String, Set<String>> warnings;
    private final List<String> omissions;
    /** The lines of the ledger of {@code detsim.prove}. */
    private final List<String> proof;
    private final AtomicInteger modulesLeft;
    private final boolean namesModules;
    /** The rows of the executions that are running, as lines, by module. */
    private final Map<String, Supplier<List<String>>> running;
    /** The hook that prints the table if the build is stopped; null before it is added, and once the table has been printed. */
    private final AtomicReference<@Nullable Thread> lastWords;

    BuildSummary(int modules) {
        this(new SharedState(), modules);
    }

    /** Creates one module's view of a summary. */
    BuildSummary(SharedState state, int modules) {
        rows = state.get("rows", CopyOnWriteArrayList::new);
        failedTests = state.get("failed tests", ConcurrentSkipListSet::new);
        failures = state.get("failures", CopyOnWriteArrayList::new);
        warnings = state.get("warnings", () -> Collections.synchronizedMap(new LinkedHashMap<>()));
        omissions = state.get("omissions", CopyOnWriteArrayList::new);
        proof = state.get("proof", CopyOnWriteArrayList::new);
        modulesLeft = state.get("modules left", () -> new AtomicInteger(modules));
        namesModules = modules > 1;
        running = state.get("running", ConcurrentHashMap::new);
        lastWords = state.get("last words", AtomicReference::new);
    }

    /** Adds the rows of an execution. Its failed tests fail the build, unless it has {@code testFailureIgnore}. */
    void addRows(String module, List<SummaryRow> more, boolean ignoresFailures) {
        rows.addAll(lines(module, more));
        more.stream().filter(row -> !ignoresFailures && row.section() == SummaryRow.Section.FAILED)
                .map(SummaryRow::subject).forEach(failedTests::add);
    }

    private List<String> lines(String module, List<SummaryRow> own) {
        return own.stream().map(row -> namesModules ? row.ofModule(module) : row).map(SummaryRow::line).toList();
    }

    /** Sets where the rows of a module's running execution come from. */
    void watch(String module, Supplier<List<SummaryRow>> soFar) {
        running.put(module, () -> lines(module, soFar.get()));
    }

    /** Prints the table so far if Maven's JVM exits before {@link #close}, as after Ctrl-C. Only the first call has an effect. */
    void printIfStopped(Log log, Path file) {
        var hook = new Thread(() -> {
            var all = new ArrayList<>(rows);
            running.values().forEach(soFar -> all.addAll(soFar.get()));
            all.add(new SummaryRow(SummaryRow.Section.UNFINISHED, "", 0, "").line());
            tableOf(all).publish(Optional.of(file)).forEach(log::info);
        }, "detsim-last-words");
        if (lastWords.compareAndSet(null, hook)) {
            Runtime.getRuntime().addShutdownHook(hook);
        }
    }

    /** Returns false if it is too late, because the hook prints the table. */
    private boolean removeLastWords() {
        try {
            Optional.ofNullable(lastWords.getAndSet(null)).ifPresent(Runtime.getRuntime()::removeShutdownHook);
            return true;
        } catch (IllegalStateException shuttingDown) {
            return false;
        }
    }

    private static ClosingTable tableOf(List<String> lines) {
        return new ClosingTable(lines.stream().map(SummaryRow::parse).toList());
    }

    int failedTests() {
        return failedTests.size();
    }

    void addProof(ProofLedger ledger) {
        proof.addAll(ledger.lines());
    }

    ProofLedger proof() {
        return ProofLedger.parse(proof);
    }

    void addFailure(String module, Exception failure) {
        failures.add(module + ": " + failure.getMessage());
    }

    /** Notes a test or setting that the goal leaves out. It is printed after the table, where users look. */
    void addWarning(String module, String warning) {
        warnings.computeIfAbsent(warning, key -> new CopyOnWriteArraySet<>()).add(module);
    }

    /** Notes an execution whose tests have not run at all, or have run without detsim. */
    void addOmission(String module, String reason) {
        addWarning(module, reason);
        omissions.add(module);
    }

    /** Notes the end of a module, and returns whether it was the last one. */
    boolean endModule() {
        return modulesLeft.decrementAndGet() == 0;
    }

    /** Prints the table, and fails if tests have failed, or if a simulation {@code isRequired} and an execution or all tests had none. */
    void close(Log log, Optional<Path> file, boolean isRequired) throws MojoFailureException {
        var table = tableOf(rows);
        if (removeLastWords()) {
            table.publish(file).forEach(log::info);
        }
        warnings.forEach((warning, modules) -> log.warn(String.join(", ", modules) + ": " + warning));
        if (!failures.isEmpty()) {
            throw new MojoFailureException(String.join("\n", failures));
        }
        if (!failedTests.isEmpty()) {
            throw new MojoFailureException("There are test failures: "
                    + failedTests.stream().limit(MOST_NAMED).toList()
                    + (failedTests.size() > MOST_NAMED ? " and more" : "") + ". The table above lists them.");
        }
        if (isRequired && !omissions.isEmpty()) {
            throw new MojoFailureException(
                    "Tests were not simulated in " + omissions + ". The warnings above give the reasons."
                            + " To let such a build pass, add -Ddetsim.allowUnsimulated=true");
        }
        // The plugin's own upgrades must not fail a build.
        if (isRequired && table.count(SummaryRow.Section.SIMULATED) == 0
                && table.rows().stream().noneMatch(row -> row.rank().equals(SummaryRow.UPGRADE))) {
            throw new MojoFailureException(
                    "No test was simulated: expected at least one. The table above gives the reasons."
                            + " To let such a build pass, add -Ddetsim.allowUnsimulated=true");
        }
    }
}
