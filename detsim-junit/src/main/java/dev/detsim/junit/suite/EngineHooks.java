package dev.detsim.junit.suite;

import dev.detsim.core.build.PerBuild;
import dev.detsim.runner.jvm.launch.TestClassPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.TestEngine;

/**
 * Finds test code that outlives a class, such as a global extension of Spock. It runs in the world of each class, but sees only that class
 * there. A project with such code therefore gets a joint run. Jupiter needs no search, because its worlds report their shared resources.
 */
final class EngineHooks {
    /** The names in a class file through which code gets to run at the end of an engine's execution, by engine ID. */
    private static final Map<String, Pattern> NAMES = Map.of(
            TestMethod.TESTNG,
            Pattern.compile(
                    "org/testng/(I(Suite|Execution|Test)Listener|IReporter|annotations/After(Suite|Test|Groups))"),
            "spock", Pattern.compile("IGlobalExtension"),
            "kotest", Pattern.compile("afterProject|interceptProject|AbstractProjectConfig"),
            "jqwik", Pattern.compile("net/jqwik/api/lifecycle/Lifespan"));
    /** The services through which a library registers such code, by engine ID. */
    private static final Map<String, String> SERVICES = Map.of(TestMethod.TESTNG, "org.testng.ITestNGListener",
            "spock", "org.spockframework.runtime.extension.IGlobalExtension");
    private static final List<String> NOT_SEARCHED =
            List.of(TestMethod.JUPITER, TestMethod.VINTAGE, "junit-platform-suite", "scalatest", "archunit");
    /** The IDs of the engines whose names occur in a directory. Never iterated. */
    private static final Map<Path, Set<String>> SCANNED = PerBuild.map();

    private EngineHooks() {
    }

    /** Returns whether a run of these classes together can fail where each of them passes alone. An unknown engine may have any hook. */
    static boolean exist(TestEngine engine, List<Class<?>> classes, Map<String, String> parameters) {
        String id = engine.getId();
        try {
            return !NOT_SEARCHED.contains(id)
                    && (!NAMES.containsKey(id) || hasService(engine, classes.getFirst().getClassLoader())
                            || (id.equals(TestMethod.TESTNG) && (parameters.containsKey(TestSequence.LISTENERS)
                                    || classes.stream().anyMatch(Couplings::actsOnOtherClasses)))
                            || directories(classes)
                                    .anyMatch(each -> SCANNED.computeIfAbsent(each, EngineHooks::scan).contains(id)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class path of [" + classes.getFirst().getName() + "]", e);
        }
    }

    /** The engine's own jar does not count. */
    private static boolean hasService(TestEngine engine, ClassLoader loader) throws IOException {
        var type = engine.getClass();
        String service = SERVICES.get(engine.getId());
        String jar = String.valueOf(type.getResource(type.getSimpleName() + ".class")).replaceFirst("!.*", "!");
        return service != null && Collections.list(loader.getResources("META-INF/services/" + service))
                .stream().anyMatch(file -> !file.toString().startsWith(jar));
    }

    /** Gradle has a directory for each language, and other modules of the build may have hooks too. */
    private static Stream<Path> directories(List<Class<?>> classes) throws IOException {
        var ours = TestClassPath.source(EngineHooks.class).toList();
        return Stream.concat(classes.stream().flatMap(TestClassPath::source),
                TestClassPath.of(classes.getFirst()).stream()).distinct()
                .filter(entry -> Files.isDirectory(entry) && !ours.contains(entry));
    }

    private static Set<String> scan(Path directory) {
        var engines = new HashSet<String>();
        try (var files = Files.walk(directory)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                NAMES.forEach((engine, names) -> {
                    if (!engines.contains(engine) && names.matcher(content).find()) {
                        engines.add(engine);
                    }
                });
            }
            return engines;
        } catch (IOException e) {
            throw new UncheckedIOException("test classes [" + directory + "]: expected a readable directory", e);
        }
    }
}
