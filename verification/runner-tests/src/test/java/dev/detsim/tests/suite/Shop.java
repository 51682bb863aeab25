package dev.detsim.tests.suite;

import java.util.Arrays;
import java.util.Map;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** Runs classes by their names in a JVM of its own, and prints what the build tool is told of failures. */
final class Shop {
    private Shop() {
    }

    public static void main(String[] classes) {
        var run = Run.of(Map.of(), Arrays.stream(classes).map(DiscoverySelectors::selectClass).toList());
        run.failures().forEach(System.out::println);
    }
}
