package dev.detsim.junit.suite;

import dev.detsim.junit.host.SessionListeners;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.platform.engine.TestEngine;

/**
 * Finds test code that outlives a class, such as a resource in Jupiter's root store. It runs in the world of each class, but sees only that
 * class there. A project with such code therefore gets one more run, with all classes in one world.
 */
final class EngineHooks {
    /** The names in a class file through which code gets to run at the end of an engine's execution, by engine ID. */
    private static final Map<String, Pattern> NAMES = Map.of(
            TestMethod.JUPITER, Pattern.compile("\u0007getRoot|ExtensionContext\\$StoreScope"),
            TestMethod.TESTNG,
            Pattern.compile(
                    "org/testng/(I(Suite|Execution|Test)Listener|IReporter|annotations/After(Suite|Test|Groups))"),
            "spock", Pattern.compile("IGlobalExtension"),
            "kotest", Pattern.compile("afterProject|interceptProject"),
            "jqwik", Pattern.compile("net/jqwik/api/lifecycle/Lifespan"));
    private static final List<String> WITHOUT_HOOKS =
            List.of(TestMethod.VINTAGE, "junit-platform-suite", "scalatest", "archunit");

    private EngineHooks() {
    }

    /** Returns whether a run of these classes together can fail where each of them passes alone. An unknown engine may have any hook. */
    static boolean needJointRun(TestEngine engine, List<Class<?>> classes) {
        if (SessionListeners.hasOwn()) {
            return true;
        } else if (classes.size() < 2 || WITHOUT_HOOKS.contains(engine.getId())) {
            return false;
        }
        var names = NAMES.get(engine.getId());
        return names == null || classes.stream().flatMap(type -> SessionListeners.directoryOf(type).stream()).distinct()
                .anyMatch(directory -> contains(directory, names));
    }

    private static boolean contains(Path directory, Pattern names) {
        try (var files = Files.walk(directory)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                if (names.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find()) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("test classes [" + directory + "]: expected a readable directory", e);
        }
    }
}
