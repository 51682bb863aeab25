package dev.detsim.runner.jvm;

import java.util.Optional;

/**
 * How a test or container has ended on the project's own JDK.
 *
 * @param legacyName the name for the reports of build tools
 * @param thrown     its failure, or the reason why it was skipped
 */
public record ProjectResult(String id, String displayName, String legacyName, boolean isTest, boolean isSkipped,
        Optional<Throwable> thrown) {
}
