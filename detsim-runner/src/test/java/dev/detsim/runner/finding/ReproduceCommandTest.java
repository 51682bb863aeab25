package dev.detsim.runner.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.common.plugin.UserProperties;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command is typed as it is printed: no shell and no build tool takes a part of a name for something else. */
class ReproduceCommandTest {
    private static final String MODULES = "\"-Dsurefire.failIfNoSpecifiedTests=false\"";
    private static final LaunchTool ORDERS = new LaunchTool(LaunchTool.Kind.GRADLE, "./gradlew", ":orders:test");

    /** Tests of some classes. */
    private record Selected(Map<String, List<String>> selected) implements Subject {
        @Override
        public Class<?> type() {
            return ReproduceCommandTest.class;
        }

        @Override
        public Optional<String> method() {
            return Optional.empty();
        }

        @Override
        public SimBody body() {
            throw new AssertionError("nobody runs it");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            pays                    | -Dtest=T#pays
            adds 1, then 2          | "-Dtest=T#adds 1? then 2"
            a+b                     | "-Dtest=T#a?b"
            it doesn't lose         | "-Dtest=T#it doesn't lose"
            costs $5 or `5` or 5%!  | "-Dtest=T#costs ?5 or ?5? or 5??"
            says "no" \\ (twice)    | "-Dtest=T#says ?no? ? (twice)"
            zählt größer            | "-Dtest=T#zählt größer"
            """)
    void surefireFindsOddNames(String method, String option) {
        assertThat(command(LaunchTool.MAVEN, Map.of(), Map.of("com.acme.T", List.of(method))))
                .isEqualTo("mvn test " + option + " \"-Ddetsim.seed=7\"");
    }

    @Test
    void surefireFindsLineBreaksAndOuterSpaces() {
        assertThat(command(LaunchTool.MAVEN, Map.of(), Map.of("T", List.of(" a\nb ")))).contains("#*a?b*\"");
    }

    @Test
    void nestedClassesAreNamed() {
        var tests = new TreeMap<>(Map.of("com.acme.T", List.of("one", "two"), "com.acme.T$Late", List.of("one"),
                "com.acme.U", List.<String>of()));
        assertThat(command(LaunchTool.MAVEN, Map.of(), tests)).contains(" \"-Dtest=T#one+two,T?Late#one,U\" ");
        assertThat(command(ORDERS, Map.of(), tests)).isEqualTo("env DETSIM_SEED=7 ./gradlew :orders:test --rerun"
                + " --tests com.acme.T.one --tests com.acme.T.two --tests \"com.acme.T*Late.one\" --tests com.acme.U");
    }

    @Test
    void otherModulesNeedNotHaveTheTest() {
        var test = Map.of("T", List.of("pays"));
        assertThat(command(LaunchTool.MAVEN_MODULES, Map.of(), test)).startsWith("mvn test " + MODULES + " -Dtest=");
        assertThat(command(LaunchTool.MAVEN_MODULES, Map.of("detsim.command", "mvn -Pslow test"), test))
                .startsWith("mvn -Pslow test " + MODULES + " -Dtest=");
    }

    @Test
    void aProjectWithAWrapperIsBuiltByIt() {
        var wrapped = new LaunchTool(LaunchTool.Kind.MAVEN, "./mvnw", "test");
        assertThat(command(wrapped, Map.of(), Map.of("T", List.of()))).startsWith("./mvnw test -Dtest=T ");
        assertThat(command(wrapped, Map.of("detsim.command", "mvn -Pslow test"), Map.of("T", List.of())))
                .startsWith("./mvnw -Pslow test ");
        assertThat(command(ORDERS, Map.of("detsim.command", "gradle :a:b"), Map.of("T", List.of())))
                .startsWith("env DETSIM_SEED=7 ./gradlew :a:b ");
    }

    @Test
    void namesStayWholeAndValuesAreMaskedIfASecretEqualsThem() {
        var test = Map.of("T", List.of("stockroom"));
        var tool = new LaunchTool(LaunchTool.Kind.MAVEN, "mvn", "test",
                UserProperties.of("-D", Map.of("login", "stockroom")), false);
        try {
            Secrets.learn("DB_PASSWORD", "stockroom");
            assertThat(Plain
                    .text(command(tool, Map.of("detsim.command", "mvn -pl stockroom -Pstockroom -Da=stockroom"), test)))
                    .isEqualTo("mvn -pl stockroom -Pstockroom -Da=*** -Dtest=T#stockroom \"-Ddetsim.seed=7\"");
            assertThat(ReproduceCommand.advice(tool)).contains("Add -Dlogin=VALUE");
            assertThat(Plain.text(command(ORDERS, Map.of("detsim.command", "gradle :stockroom:test"), test)))
                    .contains(" ./gradlew :stockroom:test ");
        } finally {
            Secrets.forget();
        }
    }

    /** By the one shell that is on every machine of a build. */
    @ParameterizedTest
    @ValueSource(strings = {"com.acme.Outer$Inner", "it's `me`, $HOME", "a \"b\" \\ c!", "*.java ?", "~ # & ; | <",
        "two\nlines"})
    void aShellReadsTheWordAsItIs(String text) throws IOException {
        var echo = new ProcessBuilder("sh", "-c", "printf %s " + Shell.word("-Dx.y=" + text)).start();
        assertThat(new String(echo.getInputStream().readAllBytes())).isEqualTo("-Dx.y=" + text);
    }

    private static String command(LaunchTool tool, Map<String, String> knobs, Map<String, List<String>> tests) {
        return ReproduceCommand.of(tool, new Selected(tests), 7, Settings.of(Knobs.read(
                new KnobSource(name -> Optional.ofNullable(knobs.get(name)), Set.of(), Map.of()))), List.of());
    }
}
