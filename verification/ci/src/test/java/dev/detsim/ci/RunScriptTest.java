package dev.detsim.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.jvm.BuildShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code .ci/run} in a {@link SampleRepository}, with a script in place of Maven. */
class RunScriptTest {
    /** Copies the prepared reports of the selected tests. It is killed if it gets the argument in {@code KILL}. */
    private static final String MAVEN = """
            #!/bin/bash
            for argument; do
              [ "$argument" != "${KILL:-}" ] || kill -KILL $$
              case $argument in
                verify) cp -R target/fast/. . ;;
                -Dtest=*) for name in $(tr ,= '  ' <<<"$argument"); do
                    (cd target/slow && find . -name "TEST-$name.xml" -exec cp --parents {} ../.. ';')
                  done ;;
              esac
            done
            if [ $2 = -Pslow ] && grep -rqs '<failure' a/target b/target; then echo a test has failed; exit 1; fi
            """;

    private SampleRepository repository;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        repository = new SampleRepository(root);
        repository.write(".ci/run", Repository.text(".ci/run"));
        repository.write(".ci/programs", Repository.text(".ci/programs"));
        repository.write("target/bin/mvn", MAVEN);
        repository.write("target/bin/gradle", "#!/bin/sh");
        Files.createSymbolicLink(Files.createDirectories(root.resolve("verification/ci/target")).resolve("classes"),
                Repository.ROOT.resolve("verification/ci/target/classes"));
        repository.report("target/fast", "a", "MixedTest", 1, "fast");
        repository.report("target/slow", "a", "GateTest", 1, "slow");
        repository.report("target/slow", "a", "MixedTest", 1, "slow");
        repository.report("target/slow", "b", "ServerTest", 1, "slow");
        repository.report("target/slow", "b", "OtherTest", 1, "slow");
    }

    @Test
    void aDefectFailsItsSliceAgainAfterAFurtherCommit() throws Exception {
        repository.report("target/slow", "b", "ServerTest", 1, "slow<failure/>");
        assertThat(run(".ci/run")).containsSubsequence("mvn -B -Plint", "mvn -B verify", "mvn -B -Pinstall",
                "mvn -B -Pslow", "CI passed", "The slowest classes", "status 0");

        repository.startTurn(1);
        assertThat(assertFails(run(".ci/run"))).contains("[second]", "a test has failed");
        repository.write("README.md", "a further commit");
        repository.commit();
        assertThat(assertFails(run(".ci/run"))).contains("[second]", "a test has failed");
    }

    @Test
    void allRunsEverySliceAndANameOnlyItsOwn() throws Exception {
        repository.report("target/slow", "b", "ServerTest", 1, "slow<failure/>");

        assertThat(run(".ci/run first")).contains("status 0").doesNotContain("mvn -B verify", "GateTest");
        assertThat(assertFails(run(".ci/run all"))).contains("mvn -B verify", "a test has failed");
        assertThat(run(".ci/run third")).contains("[third]: expected none, or one of: all gate first second",
                "status 2");
    }

    @Test
    void aSkippedTestFailsAlthoughMavenPasses() throws Exception {
        repository.report("target/slow", "a", "GateTest", 1, "slow<skipped message='no gradle'/>");

        assertThat(assertFails(run(".ci/run gate"))).contains("was skipped: no gradle");
    }

    @Test
    void theReportOfAnEarlierRunDoesNotCount() throws Exception {
        repository.report(".", "a", "GateTest", 1, "slow");
        Files.delete(repository.root.resolve("target/slow/a/target/surefire-reports/TEST-p.GateTest.xml"));

        assertThat(assertFails(run(".ci/run gate"))).contains("GateTest#slow] has no result");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Plint", "verify", "-Pinstall", "-Pslow"})
    void aBuildThatIsKilledFails(String argument) throws Exception {
        assertThat(assertFails(run("KILL=" + argument + " .ci/run"))).contains("status 137");
    }

    private static String assertFails(String printed) {
        assertThat(printed).containsPattern("status [1-9]").doesNotContain("CI passed");
        return printed;
    }

    private String run(String command) throws IOException, InterruptedException {
        return new BuildShell(repository.root)
                .run("chmod +x .ci/run target/bin/*; PATH=$PWD/target/bin:$PATH " + command + "; echo status $?");
    }
}
