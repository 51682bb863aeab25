package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.maven.model.Resource;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3DomBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeOptionsTest {
    @TempDir
    private Path directory;

    private TimeOptions options(String given) throws IOException {
        var module = new MavenProject();
        module.setFile(directory.resolve("pom.xml").toFile());
        var resources = new Resource();
        resources.setDirectory("resources");
        module.addTestResource(resources);
        module.getBuild().setOutputDirectory(directory.resolve("classes").toString());
        module.getBuild().setTestOutputDirectory(directory.resolve("test-classes").toString());
        var properties = new Properties();
        properties.load(new StringReader(given));
        return new TimeOptions(module, properties);
    }

    private void write(String root, String text) throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve(root)).resolve("junit-platform.properties"), text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | detsim.budget=1m           | ''               | ''
            true  | env.DETSIM_HUNT=1m         | ''               | ''
            true  | argLine=-Ddetsim.budget=1m | ''               | ''
            true  | ''                         | detsim.budget=1m | ''
            true  | ''                         | ''               | <systemPropertyVariables><detsim.budget>1m</detsim.budget></systemPropertyVariables>
            true  | ''                         | ''               | <environmentVariables><DETSIM_BUDGET>1m</DETSIM_BUDGET></environmentVariables>
            true  | ''                         | ''               | <properties><configurationParameters>detsim.hunt = 1m</configurationParameters></properties>
            true  | detsim.enumerate=limit:9,error-handling | ''  | ''
            true  | ''                         | ''               | <systemPropertyVariables><detsim.enumerate>error-handling</detsim.enumerate></systemPropertyVariables>
            true  | detsim.enumerate=faults, error-handling | ''  | ''
            true  | argLine="-Ddetsim.enumerate=faults, error-handling" | '' | ''
            true  | ''                         | ''               | <systemProperties><property><name>detsim.hunt</name><value>1m</value></property></systemProperties>
            false | detsim.budget=             | ''               | ''
            false | detsim.enumerate=faults    | ''               | <includes><include>error-handling</include></includes>
            false | detsim.seeds=5             | #detsim.budget=1m | <argLine>-Ddetsim.seeds=5</argLine>
            false | dev.detsim.hunt.left=2     | ''               | ''
            """)
    void aBudgetCountsWhereverItIsSet(boolean isSet, String given, String file, String configuration) throws Exception {
        write("resources", file);

        assertThat(options(given).areInSources(
                Xpp3DomBuilder.build(new StringReader("<configuration>" + configuration + "</configuration>"))))
                .isEqualTo(isSet);
    }

    @Test
    void onlyTheFirstFileOnTheClassPathCounts() throws IOException {
        write("classes", "detsim.budget=1m");
        assertThat(options("").areOnClassPath()).isTrue();

        write("test-classes", "detsim.seeds=5");
        assertThat(options("").areOnClassPath()).isFalse();
    }
}
