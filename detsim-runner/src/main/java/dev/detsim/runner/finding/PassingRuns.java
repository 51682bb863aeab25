package dev.detsim.runner.finding;

import dev.detsim.RunResult;
import dev.detsim.core.symptom.Symptoms;
import java.util.HashMap;
import java.util.Map;

/** Counts the passing runs that have each form of symptom. Its size is bounded, and it is thread-safe. */
public final class PassingRuns {
    private static final int MOST_FORMS = 5_000;

    private final Map<String, Long> runsByForm = new HashMap<>();
    private long runs;

    /** Adds a passing run. One from the file of a shard has no record of its symptoms, and does not count. */
    public synchronized void add(RunResult run) {
        if (run.recording().folds().outline().isEmpty() && run.recording().symptoms().equals(Symptoms.NONE)) {
            return;
        }
        runs++;
        for (var symptom : run.recording().symptoms().all()) {
            if (runsByForm.size() < MOST_FORMS || runsByForm.containsKey(symptom.form())) {
                runsByForm.merge(symptom.form(), 1L, Long::sum);
            }
        }
    }

    /** Returns the number of runs. */
    public synchronized long size() {
        return runs;
    }

    /** Returns the number of runs with a form. */
    public synchronized long count(String form) {
        return runsByForm.getOrDefault(form, 0L);
    }
}
