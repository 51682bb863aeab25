package dev.detsim.runner.session;

import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.output.NextCommand;
import dev.detsim.runner.output.table.ClosingTable;
import dev.detsim.runner.output.table.RowsFile;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.runner.run.LastWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Delivers the closing table of a test run, also if the JVM is shut down early. The Maven plugin prints one table for the whole build, and
 * gets the rows through a file.
 */
final class Closing {
    /** The real time between two saves of the rows so far, unless there is a new finding. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    final RunSummary summary;
    private final Surroundings around;
    private final Settings settings;
    private final Optional<RowsFile> forPlugin;
    private final RealClocks clocks = RealClocks.real();
    private Deadline nextSave = Deadline.after(Duration.ZERO, clocks::nanos);
    private boolean hasUnsaved;
    private boolean isClosed;
    private Optional<LastWords> lastWords = Optional.empty();
    /** A subject beside whose reports the whole table is saved; empty if the run needs no table. */
    private volatile Optional<Subject> owner = Optional.empty();

    Closing(Surroundings around, Settings settings) {
        this.around = around;
        this.settings = settings;
        forPlugin = RowsFile.create(around.system());
        summary = new RunSummary(settings.files().baseline(), around.console().err()::println, this::save);
    }

    private void save(boolean isUrgent) {
        synchronized (summary) {
            hasUnsaved = !isUrgent && !nextSave.isOver();
            if (!hasUnsaved && !isClosed) {
                // Gradle kills its test JVM after Ctrl-C, and shows none of its last output.
                forPlugin.ifPresentOrElse(file -> file.saveSoFar(summary.rowsSoFar()),
                        () -> owner.filter(Subject::isOrdinary).ifPresent(own -> publish(own, summary.rowsSoFar())));
                nextSave = Deadline.after(PAUSE, clocks::nanos);
            }
        }
    }

    /** Tells the Maven plugin that the console has not been silent. */
    void noteOutput() {
        synchronized (summary) {
            if (hasUnsaved) {
                save(false);
            }
        }
        forPlugin.ifPresent(RowsFile::touch);
    }

    /** Notes a subject that needs a table. */
    void add(Subject subject) {
        if (owner.isEmpty() && !settings.mode().isReplay() && !(settings.mode() instanceof Mode.Shard)) {
            owner = Optional.of(subject);
            lastWords = owner.filter(own -> own.isOrdinary() && forPlugin.isEmpty())
                    .map(_ -> LastWords.of(() -> print(summary.rowsSoFar())));
            save(true); // Replaces the table of an earlier build.
        }
    }

    void close() {
        lastWords.ifPresent(LastWords::close);
        var rows = new ArrayList<>(summary.rows());
        owner.flatMap(subject -> NextCommand.of(new ClosingTable(rows), around.tool(), settings, subject.isOrdinary()))
                .ifPresent(rows::add);
        synchronized (summary) {
            isClosed = true;
        }
        forPlugin.ifPresentOrElse(file -> file.finish(rows), () -> print(rows));
    }

    private void print(List<SummaryRow> rows) {
        owner.ifPresent(subject -> publish(subject, rows).forEach(around.console().err()::println));
    }

    /** Plain tests and simulations each have a table. */
    private List<String> publish(Subject subject, List<SummaryRow> rows) {
        return new ClosingTable(rows).publish(around.replays().path(subject, 0)
                .map(stem -> stem.resolveSibling((subject.isOrdinary() ? "" : "simulations-") + ClosingTable.FILE)));
    }
}
