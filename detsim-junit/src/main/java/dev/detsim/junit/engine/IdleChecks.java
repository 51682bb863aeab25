package dev.detsim.junit.engine;

import dev.detsim.runner.common.plugin.OptionValues;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reports the options that ask for a check in a test run without simulations. A build file or a build with several modules may set them for
 * other test runs, so they are an error only if they cannot have an effect anywhere.
 *
 * @param given     the options that are set for this JVM, and not in {@code junit-platform.properties}
 * @param typed     Maven's command line; empty if it is unknown
 * @param module    the working directory
 * @param classPath the entries of the class path
 */
record IdleChecks(OptionValues given, String typed, Path module, List<Path> classPath) {
    /** The values with which each option asks for a check. */
    private static final Map<String, String> CHECKS = new TreeMap<>(Map.of("detsim.enumerate", "(?!off$).*",
            "detsim.check", "(?!off$).*", "detsim.races", "(fail|stale).*", "detsim.symptoms", "fail.*",
            "detsim.strict", "true|yes|on|1", "detsim.seeds", ".*", "detsim.budget", ".*"));

    /** Throws or warns if an option has no effect. Call it only if neither simulations nor plain tests are simulated. */
    void report(Consumer<String> warnings) {
        var asked = CHECKS.keySet().stream()
                .filter(key -> given.get(key).filter(value -> value.matches("(?is)" + CHECKS.get(key))).isPresent())
                .toList();
        if (asked.isEmpty() || isUsed("dev/detsim/runner/SeedSweep")) {
            return;
        }
        String message =
                """
                        the options %s have no effect, because no test runs in a simulation: expected a @Simulation test. To simulate \
                        plain tests, add -Ddetsim.all=true, or use detsim's plugin"""
                        .formatted(asked);
        boolean isOnlyModule = Optional.ofNullable(module.getParent())
                .filter(parent -> Files.exists(parent.resolve("pom.xml"))).isEmpty();
        if (asked.stream().anyMatch(key -> typed.contains("-D" + key)) && isOnlyModule
                && !isUsed("dev/detsim/junit/Simulation")) {
            throw new IllegalArgumentException(message);
        }
        warnings.accept("detsim: warning: in this test run, " + message);
    }

    /** Returns whether a class of the project names a type. */
    private boolean isUsed(String type) {
        return classPath.stream().filter(Files::isDirectory).anyMatch(directory -> {
            try (var files = Files.walk(directory)) {
                return files.filter(file -> file.toString().endsWith(".class"))
                        .anyMatch(file -> read(file).contains(type));
            } catch (IOException e) {
                throw new UncheckedIOException("[" + directory + "]: expected a readable directory of classes", e);
            }
        });
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException("[" + file + "]: expected a readable class file", e);
        }
    }
}
