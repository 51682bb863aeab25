package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A failure that threads alone decide also becomes an ordinary test, which fails where there is no detsim. */
@Tag("slow")
class OrdinaryTestsTest {
    private static final Pattern DETSIM = Pattern.compile("detsim-(api|core|net|fs|natives|runner|junit|check|agent)");
    private static final String SHELF = "verification/runner-tests/src/test/java/dev/detsim/tests/record/Shelf.java";
    @TempDir
    private Path directory;

    /** Runs a simulation of {@link Shelf}, and compiles the test that it leaves. */
    private String left(String method) throws IOException {
        EngineTestKit.engine("detsim").selectors(selectMethod(Shelf.class, method))
                .configurationParameter("detsim.stepsTo", directory.resolve("steps.md").toString()).execute();
        var name = "Shelf" + method.substring(0, 1).toUpperCase(Locale.ROOT) + method.substring(1) + "OrderTest";
        assertThat(directory.resolve("steps.md")).content().contains("\n`" + name + ".java` is a plain JUnit test");
        compile(directory.resolve(name + ".java"));
        return "dev.detsim.tests.record." + name;
    }

    private List<String> runs(String test, int times) throws Exception {
        return AnotherJvm.run(List.of("-cp", classPath()), PlainJunit.class, List.of(test, "" + times)).succeeded();
    }

    /** What was compiled here hides what the build has compiled. */
    private String classPath() {
        return Stream.concat(Stream.of(directory.toString()),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> !DETSIM.matcher(entry).find()))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private void compile(Path file) {
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp",
                System.getProperty("java.class.path"), "-d", directory.toString(), file.toString())).isZero();
    }

    /** If it failed for ever, it would be no test of the mistake. */
    @Test
    void failsWithoutDetsimUntilTheMistakeIsMended() throws Exception {
        var test = left("countsAll");
        assertThat(runs(test, 1)).hasSize(2).last().asString()
                .startsWith("failed: org.opentest4j.AssertionFailedError: expected: 3 but was: 2 at "
                        + Shelf.class.getName());
        compile(Files.writeString(directory.resolve("Shelf.java"),
                Repository.text(SHELF).replace("private void add()", "private synchronized void add()")));
        assertThat(runs(test, 1)).containsExactly("1 passed");
    }

    @LongTest(quickForm = "failsWithoutDetsimUntilTheMistakeIsMended")
    @ParameterizedTest
    @CsvSource({"countsAll, expected: 3 but was: 2", "hasEachBookOnce, Found duplicate(s): ",
        "movesBothWays, all threads are blocked: "})
    void failsTenTimesOfTen(String method, String how) throws Exception {
        assertThat(runs(left(method), 10).stream().filter(line -> line.startsWith("failed: ") && line.contains(how)))
                .hasSize(10);
    }
}
