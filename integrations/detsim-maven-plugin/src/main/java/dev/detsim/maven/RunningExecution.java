package dev.detsim.maven;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.plugin.Heartbeat;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugin.logging.Log;

/** Watches an execution of Surefire or Failsafe. It ends silences, and offers the rows so far to the table of a build that is stopped. */
final class RunningExecution implements AutoCloseable {
    private final BuildSummary summary;
    private final String module;
    private final ExecutionOutput output;
    private final Optional<Heartbeat> heartbeat;

    /** Starts to watch. It prints nothing unless it {@code showsProgress}. */
    RunningExecution(BuildSummary summary, String module, ExecutionOutput output, Log log, boolean showsProgress) {
        this.summary = summary;
        this.module = module;
        this.output = output;
        summary.watch(module, this::rows);
        heartbeat = !showsProgress ? Optional.empty()
                : Optional.of(new Heartbeat(Heartbeat.USUAL_PERIOD,
                        () -> output.silence().orElse(Heartbeat.USUAL_PERIOD),
                        time -> log.info("detsim: %s: %s (%d s)".formatted(module,
                                output.silence().isEmpty() ? "the tests are starting"
                                        : "the tests are still running",
                                time.toSeconds()))));
    }

    /** The test JVM can replace its file while this reads it. The table then lacks its rows, and says that it is unfinished. */
    private List<SummaryRow> rows() {
        try {
            return output.rows();
        } catch (IOException replaced) {
            return List.of();
        }
    }

    @Override
    public void close() {
        heartbeat.ifPresent(Heartbeat::close);
        summary.watch(module, List::of);
    }
}
