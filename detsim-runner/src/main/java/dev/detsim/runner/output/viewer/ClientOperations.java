package dev.detsim.runner.output.viewer;

import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.ClientOperation.Stage;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Joins the events of a workload's clients into operations, for {@code picture-history.js}. */
final class ClientOperations {
    private final List<Bar> bars = new ArrayList<>();
    /** The index of the latest operation with each number. A later history uses the same numbers again. */
    private final Map<Integer, Integer> latest = new TreeMap<>();
    /** For each client, the index of its last operation. */
    private final Map<String, Integer> lastOfClient = new TreeMap<>();

    /**
     * An operation from one event of the run to another.
     *
     * @param to the event of its outcome. Without one, it is the client's next invocation, or else its own
     */
    record Bar(String client, int from, int to, Stage stage, String text, boolean isAnomalous) {
    }

    /** Takes the event with this number. */
    void add(int index, TraceEvent event) {
        if (!(event
                .payload() instanceof Payload.ClientOperation(int number, String client, Stage stage, String text))) {
            return;
        }
        if (stage == Stage.INVOKED) {
            change(lastOfClient.put(client, bars.size()), bar -> bar.stage != Stage.INVOKED ? bar
                    : new Bar(bar.client, bar.from, index - 1, bar.stage, bar.text, bar.isAnomalous));
            latest.put(number, bars.size());
            bars.add(new Bar(client, index, index, stage, text, false));
        } else if (stage == Stage.ANOMALY) {
            change(latest.get(number), bar -> new Bar(bar.client, bar.from, bar.to, bar.stage, bar.text, true));
        } else {
            change(latest.get(number), bar -> new Bar(bar.client, bar.from, index, stage, text, bar.isAnomalous));
        }
    }

    private void change(@Nullable Integer index, UnaryOperator<Bar> change) {
        if (index != null) {
            bars.set(index, change.apply(bars.get(index)));
        }
    }

    List<Bar> all() {
        return bars;
    }
}
