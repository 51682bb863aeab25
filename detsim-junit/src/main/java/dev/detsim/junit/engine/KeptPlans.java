package dev.detsim.junit.engine;

import dev.detsim.runner.common.plugin.OptionValues;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.UniqueIdSelector;
import org.junit.platform.engine.support.descriptor.ClassSource;

/**
 * Gives detsim's engine a test for the kept plans of each plain class, in a test run that does not simulate plain tests. It only reads which
 * tests the plans name, because their parser needs JDK 25.
 */
public final class KeptPlans {
    private static final Path DEFAULT_CORPUS = Path.of("src", "test", "resources", "detsim-corpus");
    private static final Pattern TEST = Pattern.compile("\\W*test\\h+(.+)");

    private KeptPlans() {
    }

    /** Adds the tests. Pass the roots of all engines, after the filters have been applied. */
    public static void add(EngineDiscoveryRequest request, TestDescriptor detsim, List<TestDescriptor> engines) {
        var planned = files(SkipOption.options(request.getConfigurationParameters())).stream()
                .flatMap(file -> testOf(file).stream()).toList();
        if (planned.isEmpty()) {
            return;
        }
        for (var top : engines.stream().filter(engine -> !engine.equals(detsim))
                .flatMap(KeptPlans::topLevel).toList()) {
            if (top.getSource().orElse(null) instanceof ClassSource source
                    && planned.stream().anyMatch(test -> isPlainTestOf(source, test))) {
                var leaves = Stream.concat(Stream.of(top), top.getDescendants().stream())
                        .filter(node -> node.getChildren().isEmpty()).map(TestDescriptor::getUniqueId).toList();
                PlansDescriptor.add(detsim, source.getJavaClass(), engineOf(top.getUniqueId()), leaves);
            }
        }
        request.getSelectorsByType(UniqueIdSelector.class)
                .forEach(selector -> PlansDescriptor.addAgain(detsim, selector.getUniqueId()));
    }

    private static Stream<TestDescriptor> topLevel(TestDescriptor engine) {
        return engine.getChildren().stream().map(TestDescriptor.class::cast);
    }

    private static String engineOf(UniqueId id) {
        return id.getEngineId().orElseThrow();
    }

    /** A replay runs only the plan that it names. Shards leave the corpus to their merge step. */
    private static List<Path> files(OptionValues options) {
        var plan = options.get("detsim.plan").map(Path::of);
        if (plan.isPresent()) {
            return plan.stream().toList();
        }
        var corpus = options.get("detsim.corpus").map(Path::of).orElse(DEFAULT_CORPUS);
        boolean isShard = options.get("detsim.results").isPresent()
                && options.get("detsim.shard").filter("merge"::equalsIgnoreCase)
                        .isEmpty();
        if (isShard || options.get("detsim.seed").isPresent() || !Files.isDirectory(corpus)) {
            return List.of();
        }
        try (var files = Files.list(corpus)) {
            return files.filter(file -> file.toString().endsWith(".txt")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.corpus [%s]: cannot read this directory; check its permissions".formatted(corpus), e);
        }
    }

    /** Without its zero bytes, UTF-16 reads like UTF-8 as far as a name is ASCII. */
    private static Optional<String> testOf(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (var text = new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            return text.lines().map(line -> line.replace("\0", "")).filter(line -> !line.strip().startsWith("#"))
                    .map(TEST::matcher).filter(line -> line.matches()).map(line -> line.group(1).strip()).findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the plan [%s]; check its permissions".formatted(file), e);
        }
    }

    private static boolean isPlainTestOf(ClassSource source, String test) {
        String name = source.getClassName();
        if (test.startsWith(name + ".")) {
            return !Simulations.names(source.getJavaClass())
                    .contains(test.substring(name.length() + 1).replaceFirst("\\[.*", ""));
        }
        return test.equals(name) || test.startsWith(name + "[");
    }
}
