package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.jvm.LaunchTool.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaunchToolTest {
    @Test
    void surefireIsMaven() {
        assertThat(tool("surefire.test.class.path", "target/classes")).isEqualTo(LaunchTool.MAVEN);
        assertThat(tool("sun.java.command", "/tmp/surefirebooter-3.jar x y")).isEqualTo(LaunchTool.MAVEN);
    }

    @Test
    void aModuleHasAPomAboveIt(@TempDir Path root) throws IOException {
        var system = new Properties();
        system.setProperty("surefire.test.class.path", "target/classes");
        system.setProperty("basedir", root.resolve("module").toString());
        Files.createDirectory(root.resolve("module"));
        assertThat(LaunchTool.of(system, Map.of())).isEqualTo(LaunchTool.MAVEN);
        Files.createFile(root.resolve("pom.xml"));
        assertThat(LaunchTool.of(system, Map.of())).isEqualTo(LaunchTool.MAVEN_MODULES);
    }

    @Test
    void gradleWorkerIsGradle() {
        assertThat(tool("org.gradle.test.worker", "1")).isEqualTo(LaunchTool.GRADLE);
        assertThat(tool("sun.java.command", "worker.org.gradle.process.internal.worker.GradleWorkerMain"))
                .isEqualTo(LaunchTool.GRADLE);
    }

    /** Tests of one project of many run by the name of its task there, from the root. */
    @Test
    void aProjectOfGradleIsNamedByItsFolder(@TempDir Path root) throws IOException {
        var orders = Files.createDirectories(root.resolve("shop/orders"));
        Files.createFile(root.resolve("settings.gradle.kts"));
        var system = new Properties();
        system.setProperty("org.gradle.test.worker", "1");
        system.setProperty("org.gradle.internal.worker.tmpdir", orders + "/build/tmp/slowTest/work");
        system.setProperty("user.dir", orders.toString());
        assertThat(LaunchTool.of(system, Map.of()))
                .isEqualTo(new LaunchTool(Kind.GRADLE, "gradle", ":shop:orders:slowTest"));
        Files.createFile(root.resolve("gradlew"));
        system.setProperty("user.dir", root.toString());
        assertThat(LaunchTool.of(system, Map.of())).isEqualTo(new LaunchTool(Kind.GRADLE, "./gradlew", ":slowTest"));
    }

    @Test
    void theWrapperOfMavenIsWhereTheBuildBegins(@TempDir Path root) throws IOException {
        var system = new Properties();
        system.setProperty("surefire.test.class.path", "target/classes");
        var environment = Map.of("MAVEN_PROJECTBASEDIR", root.toString());
        assertThat(LaunchTool.of(system, environment)).isEqualTo(LaunchTool.MAVEN);
        Files.createFile(root.resolve("mvnw"));
        assertThat(LaunchTool.of(system, environment)).isEqualTo(new LaunchTool(Kind.MAVEN, "./mvnw", "test"));
    }

    /** Maven's script hands on how it was called, without quotes. */
    @ParameterizedTest
    @CsvSource(delimiter = '>', quoteCharacter = '`', value = {
        " clean verify -Pslow -T 2 -DskipITs > test -Pslow -DskipITs=true",
        " -B --activate-profiles slow,db -s ci/settings.xml test > test --activate-profiles \"slow,db\" -s ci/settings.xml",
        " -P !quick test -Dmaven.repo.local=/tmp/m2 > test -P '!quick' \"-Dmaven.repo.local=/tmp/m2\"",
        " test --show-version -Dit=a-Pb > test -Dit=a-Pb"})
    void optionsThatTheBuildNeedsStay(String called, String task) {
        var system = new Properties();
        system.setProperty("surefire.test.class.path", "target/classes");
        var tool = LaunchTool.of(system, Map.of("MAVEN_CMD_LINE_ARGS", called));
        assertThat(tool.properties().printable().map(Shell::word).reduce(tool.task(), (all, word) -> all + " " + word))
                .isEqualTo(task);
    }

    @Test
    void anythingElseIsNeither() {
        assertThat(tool("sun.java.command", "com.intellij.rt.junit.JUnitStarter")).isEqualTo(LaunchTool.OTHER);
    }

    private static LaunchTool tool(String key, String value) {
        var system = new Properties();
        system.setProperty(key, value);
        return LaunchTool.of(system, Map.of());
    }
}
