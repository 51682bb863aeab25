package dev.detsim.maven;

import static dev.detsim.maven.MavenBuilds.GOAL;
import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Quarkus project that does not depend on detsim has its application simulated. */
@Tag("slow")
class QuarkusBuildTest {
    @Test
    void aRaceInABeanIsFoundAndReplaysAndPassesOnceItIsFixed(@TempDir Path folder)
            throws IOException, InterruptedException {
        // Quarkus defines its classes anew in each seed, so C2 would not pay.
        var builds = MavenBuilds.in(folder).withC1();
        var project = builds.project("quarkus");
        String sweep = builds.maven(project, GOAL + "test", "-Dtest=OrdersTest,StockTest", "-Ddetsim.seeds=10",
                "-Ddetsim.races=off", "-Ddetsim.explain=0");
        assertThat(sweep).contains("expected: <0> but was: <-1>", "3 tests simulated, 0 not simulated, 1 failed",
                "BUILD FAILURE");
        assertThat(builds.maven(project,
                (found("reproduce: mvn (.*)", sweep) + " -Ddetsim.explain=0").replace("\"", "").split(" ", -1)))
                .contains("hash " + found("Replay: .*trace hash (\\w+)", sweep), "BUILD FAILURE");

        var stock = project.resolve("src/main/java/shop/Stock.java");
        Files.writeString(stock,
                Files.readString(stock).replace("public boolean take", "public synchronized boolean take"));
        assertThat(builds.maven(project, GOAL + "test", "-Dtest=*Test", "-Ddetsim.seeds=2",
                "-Ddetsim.check=all", "-Ddetsim.races=off"))
                .contains("ProcessTest runs without simulation: java.lang.ProcessBuilder.start()",
                        "5 tests simulated, 1 not simulated, 0 failed",
                        "Tests run: 6, Failures: 0, Errors: 0, Skipped: 0", "BUILD SUCCESS");
    }
}
