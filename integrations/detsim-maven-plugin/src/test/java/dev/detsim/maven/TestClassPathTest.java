package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.plugin.Library;
import java.io.File;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.DefaultArtifact;
import org.apache.maven.artifact.handler.DefaultArtifactHandler;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.Test;

class TestClassPathTest {
    private static final List<Artifact> DETSIM = Stream.of("dev.detsim:detsim-junit:1",
            "dev.detsim:detsim-maven-plugin:1",
            "org.junit.platform:junit-platform-commons:6.1.3", "org.codehaus.plexus:plexus-utils:4",
            "net.bytebuddy:byte-buddy-agent:1.18.17").map(TestClassPathTest::artifact).toList();

    private static Artifact artifact(String name) {
        var parts = name.split(":");
        var artifact = new DefaultArtifact(parts[0], parts[1], parts[2], "test", "jar", null,
                new DefaultArtifactHandler("jar"));
        artifact.setFile(new File(name));
        return artifact;
    }

    private static TestClassPath path(String... project) throws MojoExecutionException {
        return TestClassPath.of(new LinkedHashSet<>(Stream.of(project).map(TestClassPathTest::artifact).toList()),
                DETSIM,
                new Repository());
    }

    /** Has every library but the launcher of JUnit 5.7. */
    private static final class Repository implements TestClassPath.Releases {
        @Override
        public Artifact get(Artifact own, String version) {
            return artifact(own.getGroupId() + ":" + own.getArtifactId() + ":" + version);
        }

        @Override
        public Artifact get(Library library) {
            return artifact(library.toString());
        }

        @Override
        public Optional<Artifact> find(Library library) {
            return Optional.of(get(library)).filter(any -> !library.toString().endsWith("launcher:1.7.0"));
        }
    }

    private static Stream<String> ownFiles(TestClassPath path) {
        return path.ownFiles().entrySet().stream()
                .map(file -> (new File(file.getKey()).getName() + " " + new File(file.getValue()).getName())
                        .replaceAll("[\\w.]+:(?=[a-z])", "").strip());
    }

    private static Stream<String> names(TestClassPath path) {
        return path.artifacts().stream().map(one -> one.getArtifactId() + ":" + one.getVersion());
    }

    @Test
    void theProjectKeepsItsVersionsAndGetsNothingOfMaven() throws MojoExecutionException {
        var path = path("org.junit.jupiter:junit-jupiter-api:5.14.5", "net.bytebuddy:byte-buddy-agent:1.17.7");
        assertThat(names(path)).containsExactly("junit-jupiter-api:5.14.5", "byte-buddy-agent:1.17.7",
                "junit-platform-commons:1.14.5", "junit-platform-engine:1.14.5", "junit-platform-launcher:1.14.5",
                "junit-jupiter-engine:5.14.5", "opentest4j:1.3.0", "detsim-junit:1");
        assertThat(path.changes()).isEmpty();
        assertThat(ownFiles(path)).containsExactly("detsim-junit:1");
    }

    @Test
    void aPlainRunGetsTheProjectsOwnJarsBack() throws MojoExecutionException {
        assertThat(ownFiles(path("org.junit.jupiter:junit-jupiter-api:5.8.2"))).contains(
                "junit-jupiter-api:5.10.5 junit-jupiter-api:5.8.2",
                "junit-platform-launcher:1.10.5 junit-platform-launcher:1.8.2");
    }

    @Test
    void aJarThatIsMissingForAPlainRunIsNotReplacedByTheUpgrade() throws MojoExecutionException {
        assertThat(ownFiles(path("org.junit.jupiter:junit-jupiter-api:5.7.0")))
                .contains("junit-platform-launcher:1.10.5");
    }

    /** Its second JVM has the class path of the project, not what Surefire would add for JUnit 4. */
    @Test
    void testsOfJUnit4GetWhatRunsThem() throws MojoExecutionException {
        var path = path("junit:junit:4.8", "net.bytebuddy:byte-buddy:1.15.4");
        assertThat(names(path)).contains("junit:4.13.2", "junit-vintage-engine:5.10.5", "byte-buddy:1.17.8");
        assertThat(path.changes()).containsExactly("Byte Buddy 1.15.4 to 1.17.8", "JUnit 4.8 to 4.13.2");
    }

    @Test
    void anOldTestNgIsOneThatSurefireRuns() throws MojoExecutionException {
        var path = path("org.testng:testng:6.9.10");
        assertThat(names(path)).contains("testng:6.14.3");
        assertThat(path.changes()).containsExactly("TestNG 6.9.10 to 6.14.3");
        assertThat(names(path("org.testng:testng:7.5"))).contains("testng:7.5");
    }
}
