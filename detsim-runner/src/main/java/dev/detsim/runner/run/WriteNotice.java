package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Recorder;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.EventTable;
import dev.detsim.runner.option.Settings;
import java.util.List;
import java.util.Optional;

/** What a run has written to the fields that {@code detsim.watch} names. */
public final class WriteNotice {
    private static final String NONE = "No thread wrote to the fields that detsim.watch names.";

    private WriteNotice() {
    }

    /** That of an only seed that has passed; there is no report of it. */
    public static String of(RunResult run) {
        var writes = writes(run.recording());
        if (writes.isEmpty()) {
            return "detsim: no thread wrote to the fields that detsim.watch names";
        }
        var some = writes.size() < Recorder.WRITES ? ""
                : ", the last %,d of them (detsim.events=FILE writes all)".formatted(writes.size());
        return "detsim: writes to the fields that detsim.watch names" + some + ":\n"
                + EventTable.full(writes);
    }

    /** Says so if fields are watched, and a run has written to none. */
    public static Optional<String> missing(Recording run, Settings.Output options) {
        return options.watch().filter(_ -> writes(run).isEmpty()).map(_ -> NONE);
    }

    private static List<TraceEvent> writes(Recording run) {
        return run.events().stream().filter(event -> event.kind() == Kind.WRITE).toList();
    }
}
