package dev.detsim.tests.kept;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Each failing plan that an earlier build has saved, in any format, brings its failure back. */
@Tag("slow")
@SharesJvms
class KeptPlansTest {
    private static final Path PLANS = Path.of("src/test/resources/kept/plans");
    private static final String SHARE = "detsim.share";
    private static final String LOGGERS = ",-org.slf4j.,-ch.qos.logback.";

    /** A plan, and a part of the message with which it failed. */
    record Kept(Path file, String failure) {
        Method test() throws IOException, ClassNotFoundException {
            String name = PlanText.parse(Files.readString(file)).test();
            return Stream.of(Class.forName(name.substring(0, name.lastIndexOf('.'))).getDeclaredMethods())
                    .filter(method -> name.endsWith("." + method.getName())).findFirst().orElseThrow();
        }
    }

    static List<Kept> all() throws IOException {
        return Files.readAllLines(PLANS.resolve("failures.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" \\| ", 2))
                .map(parts -> new Kept(PLANS.resolve(parts[0]), parts[1])).toList();
    }

    /** Returns one plan of each build that wrote the formats 1 to 5. */
    static List<Kept> few() throws IOException {
        return all().stream().filter(kept -> kept.file().toString().matches(
                ".*(b7b7c28c.*withdrawsOnce|05a1c235.*initializesOnce|782c428e.*transfersBothWays"
                        + "|f2f7483b.*createsEachSessionOnce|554ccd2a.*hasOnePrimary|c4de83e0.*freesOnce).*"))
                .toList();
    }

    /** Returns one plan of each format from 6 on, one of the search of error handling, and one of the latest build. */
    static List<Kept> laterFormats() throws IOException {
        return all().stream().filter(kept -> kept.file().toString().matches(
                ".*(e9830b0f.*withdrawsOnce|1c70b549.*keepsItsSnapshot|4ccfcffb.*writesWithinItsLease"
                        + "|db64ceaf.*keepsASession|71494fe7.*saves|4a3d661d.*withdrawsOnce).*"))
                .toList();
    }

    @Test
    void everyPlanIsListed() throws IOException {
        try (var files = Files.walk(PLANS)) {
            assertThat(files.filter(Files::isRegularFile).filter(file -> !PLANS.equals(file.getParent())))
                    .containsExactlyInAnyOrderElementsOf(all().stream().map(Kept::file).toList());
        }
        assertThat(few()).hasSize(6);
        assertThat(laterFormats()).hasSize(6);
    }

    @ParameterizedTest
    @MethodSource("all")
    void failsThroughSimulator(Kept kept) throws Exception {
        Method test = kept.test();
        // A test that simulates plain JUnit tests in this JVM adds the loggers to this property. These programs do not log, but a plan records it.
        String shared = System.getProperty(SHARE, "");
        System.setProperty(SHARE, shared.replaceAll(",-?(org\\.slf4j|ch\\.qos\\.logback)\\.", "")
                + (Files.readString(kept.file()).contains(LOGGERS) ? LOGGERS : ""));
        try {
            assertThat(Simulator.plan(kept.file()).result(sim -> invoke(test, sim)).failure()).get().asString()
                    .contains(kept.failure());
        } finally {
            System.setProperty(SHARE, shared);
        }
    }

    private static void invoke(Method test, Sim sim) throws Throwable {
        Object instance = test.getDeclaringClass().getDeclaredConstructor().newInstance();
        try {
            test.invoke(instance, test.getParameterCount() == 0 ? new Object[0] : new Object[] {sim});
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    @ParameterizedTest
    @MethodSource({"few", "laterFormats"})
    void failsThroughThePlanOption(Kept kept) throws Exception {
        assertThat(report(kept, "detsim.plan", kept.file())).get().asString().contains(kept.failure(),
                "-Ddetsim.plan=" + kept.file());
    }

    @ParameterizedTest
    @MethodSource({"few", "laterFormats"})
    void failsThroughTheCorpus(Kept kept, @TempDir Path corpus) throws Exception {
        Path copy = Files.writeString(corpus.resolve("plan.txt"),
                "# passing since 2026-01-01\n" + Files.readString(kept.file()));

        assertThat(report(kept, "detsim.corpus", corpus)).get().asString().contains(kept.failure(),
                "-Ddetsim.plan=" + copy);
        assertThat(copy).hasSameTextualContentAs(kept.file());
    }

    private static Optional<Throwable> report(Kept kept, String option, Path value) throws Exception {
        Method test = kept.test();
        return EngineTestKit.engine("detsim").selectors(selectMethod(test.getDeclaringClass(), test))
                .configurationParameter(option, value.toString()).configurationParameter("detsim.explain", "0")
                .execute().testEvents().finished().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .findFirst();
    }
}
