package dev.detsim.runner.common;

import java.util.List;
import java.util.Map;

/**
 * How to run a subject's tests in a JVM without detsim's classes.
 *
 * @param main       the main class
 * @param classes    the names of that class and of the classes of detsim that it needs
 * @param ids        the unique IDs of the tests; empty for the whole test class
 * @param leaves     the unique IDs of the selected test methods, for a framework that is too old for the JUnit Platform
 * @param parameters the configuration parameters of the JUnit Platform
 */
public record PlainLaunch(Class<?> main, List<String> classes, List<String> ids, List<String> leaves,
        Map<String, String> parameters) {
}
