package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.maven.execution.DefaultMavenExecutionRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InvocationTest {
    @TempDir
    private Path folder;
    private final DefaultMavenExecutionRequest first = new DefaultMavenExecutionRequest();

    private String again(String... settings) {
        return Invocation.again(first, folder, "detsim:test", List.of(settings));
    }

    @Test
    void aPlainCallIsShort() {
        first.setPom(folder.resolve("pom.xml").toFile());
        assertThat(again()).isEqualTo("mvn detsim:test");
    }

    /** As the plugin for the commit does, with its message, its author and a dozen more. */
    @Test
    void whatPluginsPutIntoTheSessionIsLeftOut() {
        var added = new Properties();
        added.setProperty("git.commit.message.full", "Two\nlines");
        first.setUserProperties(added).setPom(folder.resolve("pom.xml").toFile());
        assertThat(again()).isEqualTo("mvn detsim:test");
    }

    /** Tests and knobs are named anew by the report. */
    @Test
    void whatDecidesAboutTheBuildIsKept() throws IOException {
        first.setUserSettingsFile(folder.resolve("ci.xml").toFile());
        first.setPom(folder.resolve("shop/pom.xml").toFile());
        first.addActiveProfile("it").addInactiveProfile("slow");
        Files.createFile(folder.resolve("mvnw"));
        assertThat(again("surefire.failIfNoSpecifiedTests=false"))
                .isEqualTo("./mvnw -f shop/pom.xml -s ci.xml '-Pit,!slow' detsim:test "
                        + "\"-Dsurefire.failIfNoSpecifiedTests=false\"");
    }
}
