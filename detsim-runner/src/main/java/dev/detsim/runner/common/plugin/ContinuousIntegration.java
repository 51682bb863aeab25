package dev.detsim.runner.common.plugin;

import dev.detsim.agent.option.OptionLookup;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Recognizes a CI server or a job scheduler by its environment. */
public final class ContinuousIntegration {
    private static final List<String> OF_SERVERS = List.of("JENKINS_URL", "TEAMCITY_VERSION", "TF_BUILD",
            "CODEBUILD_BUILD_ID", "bamboo_buildKey", "GO_PIPELINE_NAME", "BUILD_NUMBER");
    /** Every pod of Kubernetes has other variables, but a pod can also be a developer's workspace. */
    private static final List<String> OF_SCHEDULERS = List.of("JOB_COMPLETION_INDEX", "AWS_BATCH_JOB_ID",
            "AWS_BATCH_JOB_ARRAY_INDEX", "SLURM_JOB_ID", "SLURM_ARRAY_TASK_ID", "CI_NODE_INDEX", "PARALLEL_SEQ");

    private ContinuousIntegration() {
    }

    /** Returns whether this is the environment of a CI job. Most servers set {@code CI}, which decides if it is present. */
    public static boolean isOn(Map<String, String> environment) {
        String value = environment.getOrDefault("CI", "").strip();
        return !value.isEmpty() ? !OptionLookup.isFalse(value)
                : Stream.concat(OF_SERVERS.stream(), OF_SCHEDULERS.stream()).anyMatch(environment::containsKey);
    }
}
