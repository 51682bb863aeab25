package dev.detsim.tests.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.DaemonProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A build in a daemon has the same verdicts and trace hashes as in fresh JVMs, whatever ran there before. */
@Tag("slow")
class DaemonResultsTest {
    private static final long SEED = Long.getLong("daemon.seed", 1);

    private ShopProject project;

    /** Something that a developer does between two builds; {@code staysWarm} says whether the daemon may serve the next one. */
    private record Change(String name, boolean staysWarm, Edit edit) {
    }

    private interface Edit {
        void apply(ShopProject project) throws IOException;
    }

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        project = new ShopProject(directory);
    }

    @AfterEach
    void endDaemons() {
        project.close();
    }

    private static List<Change> changes() {
        return List.of(
                new Change("a fix", true, shop -> shop.edit("Shop.java", "/\\* LOCK \\*/", "synchronized")),
                new Change("a constant", true, shop -> shop.edit("Shop.java", "repeat\\(1", "repeat(2")),
                new Change("a new method", true, shop -> shop.edit("Shop.java", "// MEMBERS", "void close() {}")),
                new Change("an annotation", true, shop -> shop.edit("package-info.java", "1", "2")),
                new Change("a file", true, shop -> shop.write("stock.txt", "2")),
                new Change("an option", true, shop -> shop.options.put("base", "-Ddetsim.base=40")),
                new Change("an option's variable", true, shop -> shop.environment.put("DETSIM_DELAYS", "none")),
                new Change("a resource", true, shop -> shop.write("target/classes/prices.txt", "2")),
                new Change("a library", false, shop -> shop.edit("Library.java", "return 1", "return 2")),
                new Change("a property", false, shop -> shop.options.put("name", "-Dshop.name=corner")));
    }

    @Test
    void aSequenceOfChangesGivesTheResultsOfFreshJvms() throws Exception {
        project.options.put("share", "-Ddetsim.share=shop.ShopTest$Shared");
        project.options.put("failures", "-Ddetsim.failures=all");
        var changes = new ArrayList<>(changes());
        Collections.shuffle(changes, new Random(SEED));
        var before = project.build("sellsOnce", "observes");
        assertThat(before.output()).contains("sellsOnce() FAILED", "observes() SUCCESSFUL", "started the daemon");

        for (var change : changes) {
            change.edit().apply(project);
            var build = project.build("sellsOnce", "observes");

            assertThat(build.results()).as("seed %d, after %s", SEED, change.name())
                    .isEqualTo(project.buildInCi("-Ddetsim.explain=0", "sellsOnce", "observes").results())
                    .isNotEqualTo(before.results());
            assertThat(build.isWarm()).as("after %s: %s", change.name(), build.output()).isEqualTo(change.staysWarm());
            before = build;
        }
    }

    /** A number in an opaque object of a shared class is the one leak that a daemon cannot see. */
    @Test
    void theComparisonFindsAPlantedLeak() throws Exception {
        var fresh = project.buildInCi("leaksANumber");

        assertThat(project.build("leaksANumber").results()).isEqualTo(fresh.results());
        assertThat(project.build("leaksANumber").results()).isNotEqualTo(fresh.results());
    }

    @ParameterizedTest
    @CsvSource({"leaksAnObject, -ea, kept a reference to the project's classes",
        "escapes, -ea, Detsim.escape was called",
        "generatesClasses, -ea, outside of the project's packages: lib.Generated",
        "turnsAssertionsOff, -ea, assertion status",
        "loadsANativeLibrary, -Ddetsim.natives=shop., a native library was loaded",
        "countsInALibrary, -Ddetsim.share=lib., detsim.share named the library class lib.Library"})
    void aBuildThatLeavesStateIsTheLastOfItsDaemon(String test, String option, String reason) throws Exception {
        var first = project.build(option, test);
        first.daemon().ifPresent(DaemonProcesses::awaitEnd);
        var second = project.build(option, test);

        assertThat(first.output()).contains("started the daemon", test + "() SUCCESSFUL");
        assertThat(second.output()).contains("run without a daemon", reason, test + "() SUCCESSFUL");
    }

    /** The tests without simulation must run in the test JVM of a plugin, and all others in one daemon. */
    @Test
    void plainTestsOfAPluginHaveTheSameEvents() throws Exception {
        project.options.put("agent", AnotherJvm.detsimAgent());
        project.options.put("plugin", "-Ddev.detsim.launch.added=agent");
        project.options.put("all", "-Ddetsim.all=shop.,-shop.PlainTest$Unselected");
        String[] tests = {"-Ddetsim.seeds=2", "-Ddetsim.explain=0", "PlainTest", "PlainTest$Outside",
            "PlainTest$Unselected", "greets"};
        var first = project.build(tests);
        assertThat(first.results()).isEqualTo(project.buildInCi(tests).results());
        assertThat(first.output()).containsOnlyOnce("the daemon").contains("greets(TestReporter) SUCCESSFUL",
                "number 2 SUCCESSFUL", "published {greeting=hello}", "skipped: closed", "aborted() ABORTED",
                "runsPlainly() SUCCESSFUL", "FAILED java.io.IOException: ran in the test JVM: true");

        project.edit("Shop.java", "hello", "bye");
        var second = project.build(tests);

        assertThat(second.isWarm()).as(second.output()).isTrue();
        assertThat(second.output()).contains("greets(TestReporter) FAILED", "but was: <bye>");
        var expected = project.buildInCi(tests).results();
        assertThat(second.results()).isEqualTo(expected);

        // A plugin that expects a daemon leaves the agent out. If there is no daemon after all, a child JVM takes its place.
        project.options.remove("agent");
        for (String daemon : List.of("on", "off")) {
            project.options.put("daemon", "-Ddetsim.daemon=" + daemon);
            var relayed = project.build(tests);

            assertThat(relayed.results()).as(relayed.output()).isEqualTo(expected);
            assertThat(relayed.daemonId().isPresent()).isEqualTo(daemon.equals("on"));
        }
    }

    /** A late agent could miss bugs. A plugin leaves the agent out only if it sees no such call. */
    @Test
    void aJvmThatOnlyRelaysRefusesToSimulate() throws Exception {
        project.options.put("plugin", "-Ddev.detsim.launch.added=agent");
        project.edit("PlainTest.java", "assertEquals\\(true, Main.isTestJvm\\)",
                "dev.detsim.Simulator.seed(1).run(sim -> {})");

        assertThat(project.build("PlainTest$Unselected").output())
                .contains("runsPlainly() FAILED", "add -Ddetsim.daemon=off").doesNotContain("attaching");
    }
}
