package dev.detsim.tests.builds;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.jvm.BuildShell;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The profile {@code quick} of detsim's own build skips the linters. It must not keep a later build from running them. */
class QuickProfileTest {
    @Test
    void theNextFullBuildLintsWhatItHasCompiled(@TempDir Path project) throws Exception {
        String parent = found("(?s)(<groupId>dev.detsim.*?</version>)", Repository.text("pom.xml"));
        Files.writeString(project.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <parent>%s<relativePath>%s</relativePath></parent>
                  <artifactId>added</artifactId>
                </project>
                """.formatted(parent, project.relativize(Repository.ROOT.resolve("pom.xml"))));
        Files.createFile(Files.createDirectory(project.resolve("build")).resolve("older-than-lint.txt"));
        Files.writeString(Files.createDirectories(project.resolve("src/main/java/dev/detsim")).resolve("Added.java"),
                "package dev.detsim; class Added { String name() { return null; } }");
        var shell = new BuildShell(project);
        String compile = "mvn -B compile '-Dmaven.repo.local=%s'".formatted(System.getProperty("localRepository"));

        assertThat(shell.run(compile + " -Pquick")).contains("BUILD SUCCESS");
        assertThat(shell.run(compile)).contains("[NullAway]", "BUILD FAILURE");
    }
}
