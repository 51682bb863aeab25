package dev.detsim.tests.builds;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.jvm.BuildShell;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the profile {@code lint} of detsim's own build runs the linters. An earlier build must not keep it from running them. */
class LintProfileTest {
    @Test
    void itLintsWhatOtherBuildsHaveCompiled(@TempDir Path project) throws Exception {
        String parent = found("(?s)(<groupId>dev.detsim.*?</version>)", Repository.text("pom.xml"));
        Files.writeString(project.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <parent>%s<relativePath>%s</relativePath></parent>
                  <artifactId>added</artifactId>
                </project>
                """.formatted(parent, project.relativize(Repository.ROOT.resolve("pom.xml"))));
        Files.createFile(Files.createDirectory(project.resolve("build")).resolve("older-than-lint.txt"));
        // The import has the name of a nested type, so a search of the text would count it as used.
        Files.writeString(Files.createDirectories(project.resolve("src/main/java/dev/detsim")).resolve("Added.java"),
                "package dev.detsim; import java.security.KeyStore.Entry;"
                        + " class Added { java.util.Map.Entry<?, ?> entry() { return null; } }");
        var shell = new BuildShell(project);
        String compile = "mvn -B compile -Dspotless.skip '-Dmaven.repo.local=%s'"
                .formatted(System.getProperty("localRepository"));

        assertThat(shell.run(compile)).contains("BUILD SUCCESS");
        assertThat(shell.run(compile + " -Plint")).contains("[NullAway]", "[RemoveUnusedImports]", "BUILD FAILURE");
    }
}
