package dev.detsim.runner.launch;

import java.util.Map;
import java.util.stream.Stream;

/** Recognizes a CI server by its environment. */
public final class ContinuousIntegration {
    private ContinuousIntegration() {
    }

    /** Returns whether this is the environment of a CI job. Most servers set {@code CI}, which decides if it is present. */
    public static boolean isOn(Map<String, String> environment) {
        String value = environment.getOrDefault("CI", "").strip();
        return !value.isEmpty() ? !value.matches("(?i)false|no|off|0")
                : Stream.of("JENKINS_URL", "TEAMCITY_VERSION", "TF_BUILD", "CODEBUILD_BUILD_ID", "bamboo_buildKey",
                        "GO_PIPELINE_NAME", "BUILD_NUMBER").anyMatch(environment::containsKey);
    }
}
