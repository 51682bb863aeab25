package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.LongTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.apache.commons.lang3.AbstractLangTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The tests of commons-lang, which know nothing of simulations, pass in a world, too: a world for each class of them. */
class ExistingSuiteTest {
    /** The first world rewrites the classes of the tests. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** Asks for the processor time that a thread has used, which no seed decides. */
    private static final String REFUSED = "AtomicSafeInitializerInitTest";

    @Test
    void testsOfAPackagePassInWorlds() throws Exception {
        assertPassInWorlds("event");
    }

    @LongTest(quickForm = "testsOfAPackagePassInWorlds")
    @ParameterizedTest
    @ValueSource(strings = {"concurrent", "function", "math", "mutable", "reflect", "stream", "tuple"})
    void thoseOfOthersDoToo(String name) throws Exception {
        assertPassInWorlds(name);
    }

    private static void assertPassInWorlds(String name) throws Exception {
        Outcome outcome = new Outcome();
        for (String type : testsIn("org.apache.commons.lang3." + name + '.')) {
            RunResult result = Worlds.run(RunOptions.of(1).watched(PATIENCE), sim -> outcome.runAll(type));
            result.failure().ifPresent(e -> outcome.failures.add(type + ": " + e));
        }
        assertThat(outcome.failures).isEmpty();
        assertThat(outcome.passed).isPositive();
    }

    private static List<String> testsIn(String prefix) throws Exception {
        Path jar = Path.of(AbstractLangTest.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.stream().map(JarEntry::getName).filter(name -> name.endsWith("Test.class"))
                    .map(name -> name.substring(0, name.length() - ".class".length()).replace('/', '.'))
                    .filter(name -> name.startsWith(prefix) && !name.endsWith(REFUSED)).sorted().toList();
        }
    }

    /** What became of the tests. */
    private static final class Outcome implements TestExecutionListener {
        final List<String> failures = new ArrayList<>();
        int passed;

        void runAll(String type) {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClass(type)).build(), this);
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            result.getThrowable().filter(_ -> result.getStatus() == TestExecutionResult.Status.FAILED)
                    .ifPresent(e -> failures.add(test.getUniqueId() + ": " + e));
            passed += test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL ? 1 : 0;
        }
    }
}
