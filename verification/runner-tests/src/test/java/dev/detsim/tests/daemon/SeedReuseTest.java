package dev.detsim.tests.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A daemon runs a seed again if, and only if, something that it has used has changed. */
@Tag("slow")
class SeedReuseTest {
    private static final String REUSED = "reused from an earlier build";

    private ShopProject project;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        project = new ShopProject(directory);
        project.options.put("explain", "-Ddetsim.explain=0");
    }

    @AfterEach
    void endDaemons() {
        project.close();
    }

    private static String packageOf(LateInput input, String group) {
        return group + "." + input.name().toLowerCase(Locale.ROOT);
    }

    private void write(String group, int version) throws IOException {
        var files = new HashMap<String, String>();
        for (var input : LateInput.values()) {
            files.putAll(input.files("shop." + packageOf(input, group), version));
        }
        project.addAll(files);
    }

    /** The first seeds stay the same, so only the record of inputs can tell the edited tests from their unchanged copies. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachInputOfALateSeedCounts(boolean isPacked) throws Exception {
        project.isPacked = isPacked;
        write("edited", 1);
        write("same", 1);
        String[] tests = Stream.of(LateInput.values())
                .flatMap(input -> Stream.of(packageOf(input, "edited"), packageOf(input, "same")))
                .flatMap(name -> Stream.of(name + ".OneTest", name + ".TwoTest")).toArray(String[]::new);
        assertThat(project.build(tests).output()).doesNotContain("FAILED", REUSED);

        write("edited", 2);
        var build = project.build(tests);

        assertThat(build.isWarm()).as(build.output()).isTrue();
        assertThat(build.output().lines().filter(line -> line.startsWith("event reads(Sim) FAILED")))
                .as(build.output()).hasSize(tests.length / 2);
        // A jar lists all of its entries at once, so the two tests that scan it run again.
        assertThat(build.output().lines().filter(line -> line.endsWith("0 failed, 2 " + REUSED)))
                .as(build.output()).hasSize(tests.length / 2 - (isPacked ? 2 : 0));
    }

    /** The simulation names the class first, and the plain test then initializes it, in a late seed. Their inputs are recorded separately. */
    @Test
    void theInitializerOfAClassThatAnotherTestHasOnlyNamedCounts() throws Exception {
        project.options.put("plugin", "-Ddev.detsim.launch.added=agent");
        project.options.put("all", "-Ddetsim.all=true");
        project.addAll(LateInput.SHARED_CONSTANT_FROM_A_METHOD.files("shop", 1));
        project.addAll(Map.of("shop/DiceTest.java", """
                package shop;
                class DiceTest {
                    @org.junit.jupiter.api.Test
                    void rolls() {
                        assert Math.random() < 0.3 || Part.VALUE == 1;
                    }
                }"""));
        String body = "if (sim.seed() < 0) { System.out.println(Part.VALUE); }";
        buildOf(body, "DiceTest");
        assertThat(buildOf(body, "DiceTest").output()).contains("4 " + REUSED, "9 " + REUSED);
        project.addAll(LateInput.SHARED_CONSTANT_FROM_A_METHOD.files("shop", 2));

        assertThat(buildOf(body, "DiceTest").output()).contains("running in the daemon", "rolls() FAILED")
                .doesNotContain("-Ddetsim.seed=0");
    }

    private ShopProject.Build buildOf(String body, String... options) throws IOException, InterruptedException {
        project.addAll(Map.of("shop/LateTest.java", """
                package shop;
                import dev.detsim.api.Detsim;
                class LateTest {
                    @dev.detsim.junit.Simulation(seeds = 5)
                    void runs(dev.detsim.Sim sim) throws Exception { %s }
                }""".formatted(body)));
        return project.build(Stream.concat(Stream.of(options), Stream.of("LateTest")).toArray(String[]::new));
    }

    @Test
    void anEditOfCodeThatHasNotRunKeepsTheSeedsTheirDateAndTheirCoverage() throws Exception {
        project.options.remove("date");
        String body = "if (sim.seed() == 3) { Detsim.buggify(); } else if (sim.seed() < 0) { Shop.book(); }"
                + " Thread.sleep(System.currentTimeMillis() / 1000 % 100_000);";
        var first = buildOf(body);
        project.edit("Shop.java", "> 0", "> 1");

        var second = buildOf(body);

        assertThat(second.output()).contains("ran 5 of 5 seeds", "4 " + REUSED).doesNotContain("seeds/s",
                "has reached");
        assertThat(second.results()).isEqualTo(first.results());
        assertThat(buildOf(body, "-Ddetsim.seeds=8").output()).contains("ran 8 of 8 seeds", "4 " + REUSED);
        for (String option : List.of("-Ddetsim.output=plain", "-Ddetsim.forks=1", "-Ddetsim.delays=none")) {
            assertThat(buildOf(body, option).output()).as(option).contains("running in the daemon")
                    .doesNotContain(REUSED);
        }
    }

    /** The selection is part of the test JVM's command, and so of JUnit's configuration parameters. */
    @Test
    void aPlainTestKeepsItsSeedsInAnotherSelection() throws Exception {
        project.options.put("plugin", "-Ddev.detsim.launch.added=agent");
        project.options.put("all", "-Ddetsim.all=true");
        project.addAll(Map.of("shop/DiceTest.java",
                "package shop; class DiceTest { @org.junit.jupiter.api.Test void rolls() { Math.random(); } }"));
        project.build("DiceTest", "greets");

        assertThat(project.build("DiceTest").output()).contains("9 " + REUSED, "0 failed; 9 seeds reused");
    }

    @Test
    void aBudgetAndABaselineReuseSeedsUntilAnEdit() throws Exception {
        project.write("known.txt", "");
        project.options.put("baseline", "-Ddetsim.baseline=known.txt");
        String body = "assert sim.seed() != 3 || Shop.GREETING.contains(\"hello\");";
        buildOf(body, "-Ddetsim.budget=1m");
        assertThat(buildOf(body, "-Ddetsim.budget=2m").output()).contains("4 " + REUSED, "0 failed; 4 seeds reused");

        project.edit("Shop.java", "hello", "bye");

        assertThat(buildOf(body, "-Ddetsim.budget=2m").output()).contains("running in the daemon", "runs(Sim) FAILED");
    }

    @Test
    void failuresAndCallsOfRealServersRunAgain() throws Exception {
        String body = "if (sim.seed() == 1) { dev.detsim.core.access.WorldAccess.of(sim).call(() -> 1); }"
                + " if (sim.seed() == 4) { throw new IllegalStateException(); }";
        var first = buildOf(body);

        var second = buildOf(body);

        assertThat(second.output()).contains("ran 5 of 5 seeds", "1 failed, 2 " + REUSED);
        assertThat(second.results()).isEqualTo(first.results());
    }

    /** The leak is no input that the daemon knows, but it changes the first seed too. */
    @Test
    void anotherFirstSeedDropsAllOthers() throws Exception {
        String body =
                "if (sim.seed() == 0 && org.opentest4j.leak.Leak.OPAQUE.put(\"runs\", 1) == null) { Thread.sleep(1); }";
        buildOf(body);

        assertThat(buildOf(body).output()).contains("running in the daemon").doesNotContain(REUSED);
        assertThat(buildOf(body).output()).contains("4 " + REUSED);
    }

    @Test
    void seedsThatShareAClassOfTheProjectRunAgain() throws Exception {
        project.options.put("share", "-Ddetsim.share=shop.ShopTest$Shared");
        buildOf("ShopTest.Shared.runs++;");

        assertThat(buildOf("ShopTest.Shared.runs++;").output()).contains("running in the daemon")
                .doesNotContain(REUSED);
    }

    /** A large file is compared by its length and its date, so restoring the date plants a missed input. */
    @Test
    void theComparisonWithAFreshJvmFindsAMissedInput() throws Exception {
        String body = "if (sim.seed() == 3) { assert new java.io.FileInputStream(\"large\").read() == '1'; }";
        var file = project.root.resolve("large");
        Files.writeString(file, "1".repeat(2 << 20));
        var date = Files.getLastModifiedTime(file);
        buildOf(body);
        Files.writeString(file, "2".repeat(2 << 20));
        Files.setLastModifiedTime(file, date);

        assertThat(buildOf(body).results()).isNotEqualTo(project.buildInCi("LateTest").results());
    }
}
