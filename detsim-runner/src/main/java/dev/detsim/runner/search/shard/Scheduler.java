package dev.detsim.runner.search.shard;

import java.util.Arrays;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** The schedulers that start one command many times, and tell each job by a variable which of them it is. */
public enum Scheduler {
    /** Indexed Jobs of Kubernetes. */
    KUBERNETES("JOB_COMPLETION_INDEX"),
    /** Array jobs of AWS Batch. */
    AWS_BATCH("AWS_BATCH_JOB_ARRAY_INDEX"),
    /** Array jobs of Slurm. */
    SLURM("SLURM_ARRAY_TASK_ID"),
    /** Parallel jobs of a CI server. */
    CI("CI_NODE_INDEX"),
    /** GNU parallel. */
    GNU_PARALLEL("PARALLEL_SEQ");

    private final String variable;

    Scheduler(String variable) {
        this.variable = variable;
    }

    /** The index of this job, from 0 on; empty if no scheduler tells. */
    public static OptionalInt index(Map<String, String> environment) {
        var told = Arrays.stream(values()).filter(one -> environment.containsKey(one.variable)).toList();
        if (told.size() > 1) {
            throw new IllegalArgumentException(
                    "%s: expected only one of these variables; set detsim.shard to the shard that this job runs"
                            .formatted(told.stream().map(one -> "%s is [%s]".formatted(one.variable,
                                    environment.get(one.variable))).collect(Collectors.joining(" and "))));
        }
        return told.stream().mapToInt(one -> number(environment, one.variable) - one.first(environment)).findFirst();
    }

    /** The number of the first job: GitLab counts from 1, other CI servers from 0. */
    private int first(Map<String, String> environment) {
        return switch (this) {
            case KUBERNETES, AWS_BATCH, SLURM -> 0;
            case CI -> environment.containsKey("GITLAB_CI") ? 1 : 0;
            case GNU_PARALLEL -> 1;
        };
    }

    private static int number(Map<String, String> environment, String variable) {
        var text = environment.getOrDefault(variable, "");
        if (!text.matches("\\d{1,9}")) {
            throw new IllegalArgumentException(
                    "%s is [%s]: expected the index of this job; set detsim.shard to the shard that this job runs"
                            .formatted(variable, text));
        }
        return Integer.parseInt(text);
    }

    /** The variables, for people. */
    public static String variables() {
        return Arrays.stream(values()).map(one -> one.variable).collect(Collectors.joining(", "));
    }
}
