package dev.detsim.core.run;

import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.world.diagnostics.Watchdog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The runs of this JVM that have lasted for a while, with their busiest threads. It is for messages, and never changes a run. */
public final class SlowRuns {
    /** Number of the latest looks at a run that are evaluated. A run is listed once it has had that many. */
    private static final int LOOKS = 50;
    private static final Map<SlowRuns, Run> RUNS = new ConcurrentHashMap<>();

    private final RunPlan plan;
    private final Deque<String> running = new ArrayDeque<>();
    private Duration age = Duration.ZERO;

    /**
     * A slow run.
     *
     * @param age     its real time so far
     * @param nanos   its virtual time
     * @param thread  the node and name of the thread that was running most often
     * @param percent that thread's share of the latest looks
     */
    public record Run(String test, long seed, Duration age, long nanos, String thread, long percent) {
    }

    SlowRuns(RunPlan plan) {
        this.plan = plan;
    }

    /** Returns the oldest slow run of a test. */
    public static Optional<Run> of(String test) {
        return RUNS.values().stream().filter(run -> run.test.equals(test)).max(Comparator.comparing(Run::age));
    }

    /** Notes the running thread, or an empty name for none. Call it once in each {@link Watchdog#INTERVAL}. */
    void look(String thread, long nanos) {
        age = age.plus(Watchdog.INTERVAL);
        running.addLast(thread);
        if (running.size() == LOOKS) {
            busiest().ifPresent(busiest -> RUNS.put(this,
                    new Run(plan.test(), plan.seed(), age, nanos, busiest.getKey(), 100 * busiest.getValue() / LOOKS)));
            running.removeFirst();
        }
    }

    /** Returns the thread that was running at most of the latest looks, or an empty name for none. */
    String busiestThread() {
        return busiest().map(Map.Entry::getKey).orElse("");
    }

    private Optional<Map.Entry<String, Long>> busiest() {
        return running.stream().filter(name -> !name.isEmpty())
                .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting())).entrySet().stream()
                .max(Map.Entry.comparingByValue());
    }

    /** Removes the run from the list. */
    void end() {
        RUNS.remove(this);
    }
}
