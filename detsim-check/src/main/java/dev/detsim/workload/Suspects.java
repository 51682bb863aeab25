package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.access.WorldAccess.Phase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Remembers which task has performed each operation of the history, and tells shrinking which tasks show a failure. */
final class Suspects {
    private final WorldAccess world;
    /** The names of the tasks, by the numbers of their operations. */
    private final Map<Integer, String> tasks = new TreeMap<>();
    /** The latest task of each client. */
    private final Map<String, String> latest = new TreeMap<>();
    /** For each client and kind of task, the first one after its last success, the earliest first. */
    private final Map<List<String>, String> unfinished = new LinkedHashMap<>();

    Suspects(WorldAccess world) {
        this.world = world;
    }

    void starts(String client, String task, String kind) {
        latest.put(client, task);
        unfinished.putIfAbsent(List.of(client, kind), task);
    }

    void invokes(String client, int operation) {
        String task = latest.getOrDefault(client, client);
        tasks.put(operation, task);
        world.performs(task);
    }

    void succeeded(String client, String kind) {
        unfinished.remove(List.of(client, kind));
    }

    void timedOut(String client, Thread thread) {
        world.timedOut(latest.getOrDefault(client, client), thread);
    }

    /** Blames the operations of the first anomaly, which names the failure, and highlights those of all. */
    void blame(List<Anomaly> anomalies) {
        anomalies.forEach(anomaly -> highlight(anomaly.operations(), anomaly.kind()));
        anomalies.stream().limit(1)
                .forEach(first -> world.suspect(first.operations().stream().map(tasks::get).toList()));
    }

    /** Blames what each client has done last, for a failed assertion in one of them. */
    void blameLatest() {
        world.suspect(List.copyOf(latest.values()));
    }

    /** Blames the task with which these clients have stopped making progress. */
    void blameUnfinished(List<String> clients) {
        var first = unfinished.entrySet().stream().filter(each -> clients.contains(each.getKey().get(0)))
                .map(Map.Entry::getValue).limit(1).toList();
        blameStalled(first);
    }

    /** Blames the tasks with these names for a lack of progress. */
    void blameStalled(List<String> names) {
        highlight(tasks.keySet().stream().filter(number -> names.contains(tasks.get(number))).limit(1).toList(),
                "stall");
        world.suspect(names);
    }

    private void highlight(List<Integer> operations, String kind) {
        operations.forEach(number -> world.operation(number, "", Phase.ANOMALY, () -> kind));
    }
}
