package dev.detsim.spark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of three workers on this machine. */
class SparkUnitsTest {
    private static final int UNITS = 12;
    private static final int FEW_UNITS = 3;
    @TempDir
    private Path folder;

    @Test
    void theReportIsThatOfOneJvmAfterTheDriverIsKilled() throws Exception {
        try (var driver = driver(home(), "local[1]", FEW_UNITS)) {
            driver.line(SparkUnitsTest::isDone);
            driver.kill();
        }
        assertResumesAndMerges("local[1]", FEW_UNITS);
    }

    @LongTest(quickForm = "theReportIsThatOfOneJvmAfterTheDriverIsKilled")
    @Test
    void theReportIsThatOfOneJvmWhoeverIsKilledOnTheWay() throws Exception {
        var home = home();
        try (var master = Jvm.spark(home, List.of(), "org.apache.spark.deploy.master.Master", "--host", "127.0.0.1",
                "--port", "0", "--webui-port", "0")) {
            var url = master.line(line -> line.contains("Starting Spark master at ")).replaceFirst(".* at ", "");
            try (var one = worker(home, url); var two = worker(home, url); var _ = worker(home, url)) {
                try (var driver = driver(home, url, UNITS)) {
                    driver.line(SparkUnitsTest::isDone);
                    one.process.children().forEach(ProcessHandle::destroyForcibly);
                    driver.line(SparkUnitsTest::isDone);
                    two.kill();
                    driver.line(SparkUnitsTest::isDone);
                    driver.kill();
                }
                assertResumesAndMerges(url, UNITS);
            }
        }
    }

    private void assertResumesAndMerges(String master, int units) throws Exception {
        try (var driver = driver(home(), master, units)) {
            assertThat(driver.line(line -> line.contains("shards remain to be run")))
                    .doesNotContain(" " + units + " of");
            driver.text();
            assertThat(driver.process.exitValue()).isZero();
        }
        assertThat(report("merged", "-Ddetsim.shard=merge", "-Ddetsim.shards=" + units,
                "-Ddetsim.results=" + folder.resolve("results")))
                .isEqualTo(report("one", "-Ddetsim.date=" + Files.readString(folder.resolve("results/date.txt"))));
        assertThat(folder.resolve("merged")).hasSameTextualContentAs(folder.resolve("one"));
    }

    /** One unit at a time, in their order. */
    @Test
    void unitsAfterAFailureRunNoSeed() throws Exception {
        try (var driver = driver(home(), "local[1]", FEW_UNITS, "-Ddetsim.failures=1")) {
            var failed = driver
                    .line(line -> line.matches("detsim: \\[shard=\\d+ status=seed-failed] .*: seed \\d+ failed: .*"));
            var unit = failed.replaceAll("detsim: \\[shard=(\\d+) .*", "$1");
            driver.line(line -> line.startsWith("detsim: [shard=" + unit + " ") && isDone(line));
            var output = driver.text();
            var rest = output.lines().filter(line -> line.contains("stopped after 0 of")).count();
            assertThat(rest).as(output).isPositive().isEqualTo(FEW_UNITS - 1 - Integer.parseInt(unit));
            try (var report = Jvm.of(Jvm.simulation(Coins.class, "-Ddetsim.failures=1", "-Ddetsim.shard=merge",
                    "-Ddetsim.shards=" + FEW_UNITS, "-Ddetsim.results=" + folder.resolve("results"),
                    "-Ddetsim.explain=0"))) {
                assertThat(report.text()).contains(failed.replaceAll(".*: (seed \\d+ failed).*", "$1"));
            }
        }
    }

    private static boolean isDone(String line) {
        return line.matches("detsim: \\[shard=\\d+ status=done] .*");
    }

    /** Spark's workers look for its jars there. */
    private static Path home() throws IOException {
        var home = Path.of("target/spark").toAbsolutePath();
        var jars = Files.createDirectories(home.resolve("jars"));
        for (var entry : System.getProperty("java.class.path").split(":")) {
            var link = jars.resolve(Path.of(entry).getFileName());
            if (entry.endsWith(".jar") && !Files.exists(link)) {
                Files.createSymbolicLink(link, Path.of(entry));
            }
        }
        return home;
    }

    private Jvm worker(Path home, String master) throws IOException {
        var worker = Jvm.spark(home, List.of(), "org.apache.spark.deploy.worker.Worker", "--host", "127.0.0.1",
                "--webui-port", "0", "--cores", "1", "--memory", "1g", "--work-dir",
                folder.resolve("work").toString(), master);
        worker.line(line -> line.contains("Successfully registered with master"));
        return worker;
    }

    private Jvm driver(Path home, String master, int units, String... options) throws IOException {
        var arguments = new ArrayList<>(List.of(Integer.toString(units),
                folder.resolve("results").toString()));
        arguments.addAll(Jvm.simulation(Coins.class, options));
        return Jvm.spark(home, List.of("-Dspark.master=" + master, "-Dspark.app.name=sweep",
                "-Dspark.executor.memory=512m", "-Dspark.ui.enabled=false", "-Dspark.driver.host=127.0.0.1",
                "-Dspark.executor.extraClassPath=" + Path.of("target/classes").toAbsolutePath()),
                SparkUnits.class.getName(), arguments.toArray(String[]::new));
    }

    /** Without what is about time. */
    private List<String> report(String hashes, String... options) throws Exception {
        var all = new ArrayList<>(List.of(options));
        all.addAll(
                List.of("-Ddetsim.explain=0", "-Ddetsim.counters=true", "-Ddetsim.hashes=" + folder.resolve(hashes)));
        try (var jvm = Jvm.of(Jvm.simulation(Coins.class, all.toArray(String[]::new)))) {
            var text = jvm.text();
            assertThat(text).contains("ran 240 of 240 seeds");
            return text.lines().filter(line -> line.startsWith("detsim: ") || line.startsWith("  heads"))
                    .filter(line -> !line.contains("seeds/s"))
                    .map(line -> line.replaceFirst(" in [\\d.]+ s", "")).toList();
        }
    }
}
