package dev.detsim.runner.sweep;

import java.util.List;
import java.util.Map;

/**
 * How to run a subject's tests in a JVM without detsim's classes.
 *
 * @param main       the main class, which needs no other class of detsim
 * @param ids        the unique IDs of the tests; empty for the whole test class
 * @param parameters the configuration parameters of the JUnit Platform
 */
public record PlainLaunch(Class<?> main, List<String> ids, Map<String, String> parameters) {
}
