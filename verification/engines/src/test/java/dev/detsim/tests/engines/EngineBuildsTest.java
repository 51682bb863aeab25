package dev.detsim.tests.engines;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.BuildShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Real builds find the race of each engine, and their {@code reproduce:} command replays it. Each project has only its own engine, with the
 * version of JUnit that the engine brings, and takes the compiled samples from this module.
 */
@EnabledIfSystemProperty(named = "installed", matches = "true", disabledReason = "run mvn -Pinstall, then add -Dinstalled=true")
class EngineBuildsTest {
    private static final Path CLASSES = Path.of("target/test-classes").toAbsolutePath();
    private static final String GOAL = "mvn dev.detsim:detsim-maven-plugin:test ";
    private static final String OPTIONS = " -Ddetsim.seeds=40 -Ddetsim.races=off -Ddetsim.explain=1s";
    private static final Map<String, List<String>> LIBRARIES = Map.of(
            "spock",
            List.of("org.spockframework:spock-core:" + version("spock"),
                    "org.apache.groovy:groovy:" + version("groovy")),
            "kotest", List.of("io.kotest:kotest-runner-junit5-jvm:" + version("kotest")),
            "scalatest", List.of("org.scalatestplus:junit-5-12_2.13:" + version("scalatest") + ".0",
                    "org.scalatest:scalatest-funsuite_2.13:" + version("scalatest")),
            "cucumber",
            List.of("io.cucumber:cucumber-java:" + version("cucumber"),
                    "org.junit.platform:junit-platform-suite:1.14.2",
                    "io.cucumber:cucumber-junit-platform-engine:" + version("cucumber")),
            "oldest",
            List.of("org.junit.jupiter:junit-jupiter:5.10.5", "org.junit.platform:junit-platform-suite:1.10.5"));

    @TempDir
    private Path project;

    private static String version(String library) {
        return requireNonNull(System.getProperty(library + ".version"), library);
    }

    @ParameterizedTest
    @CsvSource({"spock, SpockSeat", "kotest, KotestSeat", "scalatest, ScalaSeat", "cucumber, SuiteSamples$CucumberSeat",
        "oldest, SuiteSamples$Seat"})
    void mavenReproducesARace(String engine, String sample) throws Exception {
        writePom(engine);
        assertReproduces(run(GOAL + "'-Dtest=" + sample + "'" + OPTIONS));
    }

    @Test
    void gradleReproducesARaceOfSpock() throws Exception {
        assertGradleReproduces("spock", "SpockSeat");
    }

    @LongTest(quickForm = "gradleReproducesARaceOfSpock")
    @ParameterizedTest
    @CsvSource({"kotest, KotestSeat", "cucumber, SuiteSamples$CucumberSeat"})
    void gradleReproducesARace(String engine, String sample) throws Exception {
        assertGradleReproduces(engine, sample);
    }

    private void assertGradleReproduces(String engine, String sample) throws Exception {
        Files.writeString(project.resolve("settings.gradle"),
                "pluginManagement { repositories { mavenLocal(); mavenCentral() } }");
        Files.writeString(project.resolve("build.gradle"), """
                plugins { id 'java'; id 'dev.detsim' version '%s' }
                repositories { mavenLocal(); mavenCentral() }
                sourceSets.test.output.classesDirs.from('%s')
                dependencies { testImplementation '%s' }
                test { useJUnitPlatform(); include '**/%s.class' }
                """.formatted(version("project"), CLASSES, String.join("', '", requireNonNull(LIBRARIES.get(engine))),
                sample));
        assertReproduces(run("gradle detsimTest" + OPTIONS));
    }

    @Test
    void aSessionListenerSeesWhatTheSimulatedTestsHaveDone() throws Exception {
        writePom("oldest");
        Files.writeString(Files.createDirectories(project.resolve("META-INF/services"))
                .resolve("org.junit.platform.launcher.LauncherSessionListener"),
                JupiterSamples.SessionLeakCheck.class.getName());

        var printed = run(
                GOAL + "'-Dtest=JupiterSamples$Leak,JupiterSamples$OtherLeak' -Ddetsim.explain=0 -Ddetsim.races=off");

        assertThat(printed).contains(Samples.LEAKED, "BUILD FAILURE");
        assertThat(run(found("reproduce: (.*)", printed))).contains(Samples.LEAKED, "BUILD FAILURE");
    }

    @Test
    void junitOnTheModulePathFailsWithTheRemedyWhichThePluginApplies() throws Exception {
        writePom("oldest");
        Path pom = project.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replaceFirst("<testOutputDirectory>.*</testOutputDirectory>", """
                <plugins>
                  <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
                  <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version></plugin>
                </plugins>"""));
        Files.writeString(Files.createDirectories(project.resolve("src/main/java")).resolve("module-info.java"),
                "module shop {}");
        Path test = Files.createDirectories(project.resolve("src/test/java/tests")).resolve("ShopTest.java");
        Files.writeString(test, "package tests; class ShopTest { @org.junit.jupiter.api.Test void passes() {} }");
        Files.writeString(project.resolve("src/test/java/module-info.java"),
                "open module tests { requires org.junit.jupiter.api; }");

        assertThat(run(GOAL + "-Dmaven.compiler.release=17 -Ddetsim.seeds=1 -Ddetsim.races=off"))
                .contains("1 test simulated", "without these settings: [useModulePath]", "BUILD SUCCESS");

        Files.writeString(pom,
                Files.readString(pom).replace("</dependencies>",
                        """
                                <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><version>%s</version></dependency>
                                </dependencies>"""
                                .formatted(version("project"))));
        assertThat(run(
                "mvn test -Dmaven.compiler.release=17 -Ddetsim.all=true '-DargLine=" + AnotherJvm.detsimAgent() + "'"))
                .contains("-Dsurefire.useModulePath=false", "BUILD FAILURE").doesNotContain("internal error");
    }

    private void assertReproduces(String printed) throws Exception {
        assertThat(printed).contains("sold twice", "Replay: verified in a fresh JVM", "BUILD FAIL");
        assertThat(run(found("reproduce: (.*)", printed))).contains("sold twice", "BUILD FAIL",
                "trace hash " + found("Replay: .*trace hash (\\w+)", printed));
    }

    /** Before JUnit 5.12, only the context class loader keeps a simulation from detecting {@link JupiterSamples.Unwanted}. */
    private void writePom(String engine) throws IOException {
        Files.writeString(Files.createDirectories(project.resolve("META-INF/services"))
                .resolve("org.junit.jupiter.api.extension.Extension"), JupiterSamples.Unwanted.class.getName());
        var dependencies = requireNonNull(LIBRARIES.get(engine)).stream()
                .map(library -> "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
                        .formatted((Object[]) library.split(":", -1)))
                .collect(Collectors.joining());
        Files.writeString(project.resolve("pom.xml"),
                """
                        <project>
                          <modelVersion>4.0.0</modelVersion><groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>
                          <properties><maven.test.additionalClasspath>%s</maven.test.additionalClasspath></properties>
                          <dependencies>%s</dependencies>
                          <build><testOutputDirectory>%s</testOutputDirectory></build>
                        </project>
                        """
                        .formatted(project, dependencies, CLASSES));
    }

    /** Runs a shell command in the project, and returns its output. */
    private String run(String command) throws IOException, InterruptedException {
        var repository = "-Dmaven.repo.local=" + System.getProperty("localRepository");
        return new BuildShell(project, Map.of("MAVEN_OPTS", repository + " -Dstyle.color=never -Djansi.mode=strip",
                "GRADLE_OPTS", repository)).run(command);
    }
}
