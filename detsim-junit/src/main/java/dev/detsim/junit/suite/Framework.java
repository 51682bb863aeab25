package dev.detsim.junit.suite;

import dev.detsim.junit.extension.Requirements;
import dev.detsim.junit.host.WorldLauncher;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.UniqueId;
import org.junit.vintage.engine.VintageTestEngine;
import org.junit.vintage.engine.descriptor.RunnerTestDescriptor;

/** What classes are written for that can run in worlds. One of them need not be on the class path: nothing of it is loaded then. */
enum Framework {
    /** JUnit 5 and later. */
    JUPITER("junit-jupiter", "org.junit.jupiter.engine.JupiterTestEngine") {
        @Override
        TestEngine engine() {
            return new JupiterTestEngine();
        }

        /** Orders that are random follow the seed; an extension tells where a test fails, whatever others the suite has Jupiter detect. */
        @Override
        Map<String, String> worldly(Map<String, String> own, long seed) {
            return WorldLauncher.jupiterParameters(own, seed);
        }

        @Override
        TestDescriptor inWorlds(TestDescriptor found, ClassRun run) {
            return SuiteNode.of(found, run);
        }
    },
    /** JUnit 4 and JUnit 3. */
    VINTAGE("junit-vintage", "org.junit.vintage.engine.VintageTestEngine", "org.junit.runner.Runner") {
        @Override
        @SuppressWarnings("deprecation") // by which JUnit says that it is for old tests
        TestEngine engine() {
            return new VintageTestEngine();
        }

        @Override
        Map<String, String> worldly(Map<String, String> own, long seed) {
            return Map.of();
        }

        @Override
        TestDescriptor inWorlds(TestDescriptor found, ClassRun run) {
            return new VintageClass((RunnerTestDescriptor) found, run);
        }
    },
    /** TestNG, through its engine for the JUnit Platform. That engine runs only its own descriptors, so detsim's engine adopts the class. */
    TESTNG("testng", "org.junit.support.testng.engine.TestNGTestEngine", "org.testng.TestNG") {
        @Override
        TestEngine engine() {
            return ServiceLoader.load(TestEngine.class).stream()
                    .filter(provider -> provider.type().getSimpleName().equals("TestNGTestEngine")).findFirst()
                    .orElseThrow(() -> new IllegalStateException(
                            "TestNG's engine was not found: expected org.junit.support:testng-engine on the class path"))
                    .get();
        }

        @Override
        Map<String, String> worldly(Map<String, String> own, long seed) {
            return Map.of("testng.parallel", "none", "testng.useDefaultListeners", "false");
        }

        @Override
        TestDescriptor inWorlds(TestDescriptor found, ClassRun run) {
            return new TestNgClass(found, run);
        }
    };

    private final String id;

    @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
    private final List<String> classes;

    Framework(String id, String... classes) {
        this.id = id;
        this.classes = List.of(classes);
    }

    /** Returns whether the framework and its engine are on the class path. */
    boolean isPresent() {
        return classes.stream().allMatch(Requirements::hasClass);
    }

    /** The one of an engine; empty if its tests cannot run in worlds. */
    static Optional<Framework> of(UniqueId engine) {
        return Arrays.stream(values()).filter(one -> engine.getEngineId().filter(one.id::equals).isPresent())
                .findFirst();
    }

    /** A new engine. */
    abstract TestEngine engine();

    /** The parameters for a world, besides the suite's {@code own}. */
    abstract Map<String, String> worldly(Map<String, String> own, long seed);

    /** What takes the place of a top-level class in the tree, and tells what became of it. */
    abstract TestDescriptor inWorlds(TestDescriptor found, ClassRun run);
}
