package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.Named;
import dev.detsim.runner.finding.ReproduceCommand;
import dev.detsim.runner.option.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a test JVM finds out about the command that started its build. */
class BuildArgumentsTest {
    private final Properties system = new Properties();

    @Property(seed = "3", tries = 500)
    void aValueMayLookLikeOtherArguments(
            @ForAll @StringLength(max = 12) @Chars({' ', '-', 'D', 'P', 's', '=', '\n', '"'}) String value) {
        system.setProperty("a", value);
        var arguments = MavenArguments.parse(" -Da=" + value + " verify -Pci -D b=1 --define c", system);
        assertThat(arguments.properties().printable()).containsExactly("-Da=" + value, "-Db=1", "-Dc=true");
        assertThat(arguments.options()).containsExactly("-Pci");
        assertThat(arguments.others()).containsExactly("verify");
    }

    @Test
    void aValueWhoseEndIsUnknownIsLeftToTheUser() {
        assertThat(maven("-Da=two words test").properties().arguments()).containsExactly("-Da");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            install                   | failsafe-reports | a.SeatTest | classes  | FAILSAFE | verify
            verify                    | reports          | a.SeatIT   | classes  | FAILSAFE | verify
            verify                    | reports          | a.SeatTest | shop.jar | FAILSAFE | verify
            failsafe:integration-test | failsafe-reports | a.SeatIT   | classes  | FAILSAFE | test-compile failsafe:integration-test failsafe:verify
            verify                    | surefire-reports | a.SeatTest | classes  | MAVEN    | test
            test -fae -f ci.xml       | surefire-reports | a.SeatIT   | classes  | MAVEN    | test -f ci.xml
            surefire:test@slow        | surefire-reports | a.SeatTest | classes  | MAVEN    | test-compile "surefire:test@slow"
            """)
    void failsafeIsToldFromSurefire(String line, String reports, String test, String classes, LaunchTool.Kind kind,
            String task,
            @TempDir Path root) throws IOException {
        var directory = Files.createDirectory(root.resolve("my failsafe shop"));
        Files.writeString(directory.resolve("surefire-1tmp"),
                "reportsDirectory=" + directory.resolve(reports) + "\ntc.0=" + test);
        system.setProperty("basedir", directory.toString());
        system.setProperty("sun.java.command",
                "%s/surefirebooter-3.jar %1$s 2026-jvmRun1 surefire-1tmp surefire-2tmp".formatted(directory));
        system.setProperty("surefire.test.class.path", "target/test-classes:target/" + classes);
        assertThat(maven(line)).isEqualTo(new LaunchTool(kind, "mvn", task));
    }

    @Test
    void failsafeRunsOnlyTheFailedTest() {
        var tool = new LaunchTool(LaunchTool.Kind.FAILSAFE_MODULES, "mvn", "verify");
        assertThat(ReproduceCommand.of(tool, Named.of(getClass(), "pays"), 7, Settings.DEFAULT, List.of())).contains(
                "mvn verify ",
                " -Dtest=none \"-Dit.test=BuildArgumentsTest#pays\"", "-Dsurefire.failIfNoSpecifiedTests=false",
                "-Dfailsafe.failIfNoSpecifiedTests=false");
    }

    @Test
    void aReplayScriptKeepsTheToolButNoSecret() {
        var tool = maven("test -Pci -Da=1 -Dpassword=sesame");
        var saved = tool.saved().split("=", 2);
        system.setProperty(saved[0], saved[1]);
        assertThat(maven("")).isEqualTo(tool);
        assertThat(saved[1]).doesNotContain("sesame");
    }

    @Test
    void plainGradleGetsTheSystemPropertiesOfItsTask() {
        system.putAll(
                Map.of("buyers", "2", "file.encoding", "UTF-8", "user.variant", "", "org.gradle.native", "false"));
        var arguments =
                List.of("-ea", "-Dbuyers=2", "-Dfile.encoding=UTF-8", "-Duser.variant", "-Dorg.gradle.native=false");
        assertThat(LaunchTool.forwarded(system, arguments).printable()).containsExactly("-Pbuyers=2", "-Dbuyers=2");
    }

    private LaunchTool maven(String line) {
        system.putIfAbsent("surefire.test.class.path", "target/classes");
        return LaunchTool.of(system, Map.of("MAVEN_CMD_LINE_ARGS", line));
    }
}
