package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.DefaultArtifact;
import org.apache.maven.artifact.handler.DefaultArtifactHandler;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.Test;

class TestClassPathTest {
    private static final List<Artifact> DETSIM = Stream.of("dev.detsim:detsim-junit:1",
            "dev.detsim:detsim-maven-plugin:1",
            "org.junit.jupiter:junit-jupiter-api:6.1.3", "org.junit.platform:junit-platform-engine:6.1.3",
            "org.junit.vintage:junit-vintage-engine:6.1.3", "junit:junit:4.13.2", "org.codehaus.plexus:plexus-utils:4",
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
                (own, version) -> artifact(own.getGroupId() + ":" + own.getArtifactId() + ":" + version));
    }

    private static Stream<String> names(TestClassPath path) {
        return path.artifacts().stream().map(one -> one.getArtifactId() + ":" + one.getVersion());
    }

    @Test
    void allOfJUnitHasOneVersion() throws MojoExecutionException {
        var path = path("org.junit.jupiter:junit-jupiter-api:5.14.5", "org.junit.platform:junit-platform-suite:1.14.5",
                "org.junit.platform:junit-platform-suite-commons:1.14.5", "com.acme:shop:1");
        assertThat(names(path)).containsExactly("junit-jupiter-api:6.1.3", "junit-platform-suite:6.1.3", "shop:1",
                "detsim-junit:1", "junit-platform-engine:6.1.3", "byte-buddy-agent:1.18.17");
        assertThat(path.changes()).containsExactly("JUnit 6.1.3");
    }

    @Test
    void aNewerJUnitOfTheProjectStays() throws MojoExecutionException {
        var path = path("org.junit.jupiter:junit-jupiter-api:6.2.0");
        assertThat(names(path)).contains("junit-jupiter-api:6.2.0", "junit-platform-engine:6.2.0");
        assertThat(path.changes()).isEmpty();
    }

    /** Its second JVM has the class path of the project, not what Surefire would add for JUnit 4. */
    @Test
    void testsOfJUnit4GetWhatRunsThem() throws MojoExecutionException {
        var path = path("junit:junit:4.8", "net.bytebuddy:byte-buddy:1.15.4");
        assertThat(names(path)).contains("junit:4.13.2", "junit-vintage-engine:6.1.3", "byte-buddy:1.18.17");
        assertThat(path.changes()).containsExactly("Byte Buddy 1.18.17", "junit 4.13.2");
    }

    @Test
    void anOldTestNgIsOneThatSurefireRuns() throws MojoExecutionException {
        var path = path("org.testng:testng:6.9.10");
        assertThat(names(path)).contains("testng:6.14.3");
        assertThat(path.changes()).containsExactly("TestNG 6.14.3");
        assertThat(names(path("org.testng:testng:7.5"))).contains("testng:7.5");
    }
}
