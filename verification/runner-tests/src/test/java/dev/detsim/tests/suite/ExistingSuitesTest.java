package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the page on existing suites shows is what happens to the suite that it speaks of. */
@Tag("slow")
class ExistingSuitesTest {
    private static final String PAGE = "docs/guides/existing-suites.md";
    private static final String COMMAND = "-Ddetsim.command=mvn dev.detsim:detsim-maven-plugin:test";
    /** A Surefire of a project with one module. */
    private static final List<String> SUREFIRE = List.of("-Dsurefire.test.class.path=", "-Dbasedir=/", COMMAND);
    private static final String STOCK = "com.example.shop.StockTest";
    private static final List<String> CLASSES = List.of("com.example.shop.MailerTest", STOCK,
            "com.example.shop.ReminderTest", "com.example.shop.PriceServerTest", "com.example.shop.JournalTest");
    @TempDir
    private static Path classes;

    @BeforeAll
    static void compile() {
        var sources =
                Repository.sources().stream().map(Path::toString).filter(file -> file.contains("/example-suite/"));
        var arguments = Stream.concat(Stream.of("-proc:none", "-d", classes.toString()), sources);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    private static String printed(List<String> tests, String... options) throws IOException, InterruptedException {
        var path = withoutJUnit4() + File.pathSeparator + classes;
        var all = Stream.of(AnotherJvm.agent(), Stream.of("-cp", path), SUREFIRE.stream(), Stream.of(options))
                .flatMap(some -> some).toList();
        return String.join("\n", AnotherJvm.run(all, Shop.class, tests).succeeded());
    }

    /** The shop does not have it, and detsim must not need it. */
    private static String withoutJUnit4() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(file -> !file.matches(".*/junit-(vintage-engine-|4)[^/]*[.]jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** The page shows the line of each class and the report on the one that fails. */
    @Test
    void theFirstRunIsAsShown() throws IOException, InterruptedException {
        var printed = withoutNumbers(printed(CLASSES, "-Ddetsim.all=true", "-Ddetsim.seeds=15", "-Ddetsim.explain=1s",
                "-Ddetsim.races=off"));
        assertThat(block("detsim: MailerTest: ran").lines()).hasSize(5)
                .allSatisfy(line -> assertThat(printed).contains(line));
        assertThat(printed).contains(block("seed # failed"));
    }

    @Test
    void theHuntEndsAsShown() throws IOException, InterruptedException {
        assertThat(withoutNumbers(printed(List.of(STOCK), "-Ddetsim.hunt=10s")))
                .contains(block("detsim: StockTest: stopped after"));
    }

    /** The block of the page that begins so. */
    private static String block(String beginning) {
        var page = withoutNumbers(Repository.text(PAGE));
        var begin = page.indexOf("```\n" + beginning) + "```\n".length();
        return page.substring(begin, page.indexOf("\n```", begin));
    }

    /** Hashes, times and counts follow each change of the scheduler. */
    private static String withoutNumbers(String text) {
        return text.replace(" \"-Ddetsim.races=off\"", "")
                .replaceAll("hash [0-9a-f]+", "hash #")
                .replaceAll(" *[0-9][0-9,.]*", " #");
    }

    @Test
    void theSearchOfErrorHandlingFindsWhatItsGuideShows() throws IOException, InterruptedException {
        var printed = withoutNumbers(printed(CLASSES, "-Ddetsim.enumerate=error-handling", "-Ddetsim.seeds=2",
                "-Ddetsim.explain=0", "-Ddetsim.races=off",
                "-Ddetsim.main=com.example.shop.PriceServer,com.example.shop.Journal"));
        var guide = withoutNumbers(Repository.text("docs/guides/error-handling.md"));
        assertThat(guide.lines().filter(line -> line.matches("  (failure|place|fault|handled|after)\\b.*"))).hasSize(5)
                .allSatisfy(line -> assertThat(printed).contains(line));
        assertThat(
                withoutNumbers(Repository.text("README.md")).lines().filter(line -> line.matches("  (place|fault):.*")))
                .hasSize(2).allSatisfy(line -> assertThat(printed).contains(line));
    }
}
