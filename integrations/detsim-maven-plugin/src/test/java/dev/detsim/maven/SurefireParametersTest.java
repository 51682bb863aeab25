package dev.detsim.maven;

import static dev.detsim.maven.MavenBuilds.GOAL;
import static dev.detsim.tests.jvm.ProcessResult.foundAll;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a plain parallel build with the plugin, for a table of Surefire's parameters. Each test prints the settings that it sees. */
@Tag("slow")
class SurefireParametersTest {
    private static final Map<String, String> LIBRARIES = Map.of("jupiter", "org.junit.jupiter:junit-jupiter:5.14.1",
            "junit4", "junit:junit:4.13.2", "testng", "org.testng:testng:7.10.2");
    /** The modules in which an ignored setting has a visible effect. */
    private static final List<String> DIFFERENT = List.of("modular", "stops", "factory");

    private record Row(String module, List<String> sources, String configuration, String ignored) {
        static Row parse(String line) {
            String[] cells = line.split(" *\\| *", -1);
            return new Row(cells[0], List.of(cells[1].split(" ", -1)), cells[2], cells[3]);
        }
    }

    @Test
    void eachModuleRunsAsInThePlainBuildOrItsIgnoredSettingsAreNamed(@TempDir Path folder) throws Exception {
        var builds = MavenBuilds.in(folder).withC1().with("INHERITED", "yes");
        Path project = builds.project("parameters");
        var rows = Files.readAllLines(project.resolve("rows.txt")).stream().skip(1).map(Row::parse).toList();
        create(project, rows);

        String plain = builds.maven(project, "-T2", "--fail-at-end", "-Dgiven=yes", "test");
        String simulated = builds.maven(project, "-T2", "-Dgiven=yes", GOAL + "test", "-Ddetsim.seeds=1",
                "-Ddetsim.races=off", "-Ddetsim.explain=0", "-Ddetsim.output=plain");

        var softly = new SoftAssertions();
        for (Row row : rows) {
            var expected = foundAll("seen " + row.module + " (.*);", plain);
            var seen = foundAll("seen " + row.module + " (.*);", simulated);
            softly.assertThat(expected.isEmpty()).as(row.module).isEqualTo(row.module.equals("empty"));
            if (DIFFERENT.contains(row.module)) {
                softly.assertThat(names(seen)).as(row.module).containsAll(names(expected));
            } else {
                softly.assertThat(seen).as(row.module).isEqualTo(expected);
            }
            softly.assertThat(
                    String.join("", foundAll(" " + row.module + ": .* without these settings: .(.*).", simulated)))
                    .as(row.module).isEqualTo(row.ignored);
        }
        softly.assertAll();
        assertThat(foundAll("(\\w+) \\.+ FAILURE", plain)).containsExactly("empty", "stops");
        assertThat(foundAll("(\\w+): (?:There are test failures|No tests were executed)",
                simulated.substring(simulated.indexOf("BUILD FAILURE")))).containsExactly("empty", "stops");
        assertThat(simulated).doesNotContain("for which detsim has no result");
        assertThat(simulated).contains(foundAll("seen (?!off)(\\w+ \\S+) ", simulated).size()
                + " tests simulated, 0 not simulated, 2 failed");
    }

    private static List<String> names(List<String> lines) {
        return lines.stream().map(line -> line.substring(0, line.indexOf(' '))).toList();
    }

    private static void create(Path project, List<Row> rows) throws IOException {
        for (Row row : rows) {
            Path module = project.resolve(row.module);
            MavenBuilds.copy(project.resolve("sources/main"), module.resolve("src/main/java"));
            for (String sources : row.sources) {
                MavenBuilds.copy(project.resolve("sources").resolve(sources),
                        module.resolve(sources.equals("module") ? "src/main/java" : "src/test/java"));
            }
            String[] library = LIBRARIES.getOrDefault(row.sources.get(0), "").split(":", -1);
            Files.writeString(module.resolve("pom.xml"), """
                    <project>
                      <modelVersion>4.0.0</modelVersion>
                      <parent><groupId>cases</groupId><artifactId>parameters</artifactId><version>1</version></parent>
                      <artifactId>%s</artifactId>
                      <dependencies><dependency>
                        <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version><scope>test</scope>
                      </dependency></dependencies>
                      <build><plugins><plugin>
                        <artifactId>maven-surefire-plugin</artifactId><configuration>%s</configuration>
                      </plugin></plugins></build>
                    </project>""".formatted(row.module, library[0], library[1], library[2], row.configuration));
        }
        Path pom = project.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("<modules/>", rows.stream().map(Row::module)
                .collect(Collectors.joining("</module><module>", "<modules><module>", "</module></modules>"))));
    }
}
