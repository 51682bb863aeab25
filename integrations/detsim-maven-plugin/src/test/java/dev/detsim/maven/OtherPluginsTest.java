package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.maven.plugin.descriptor.DuplicateParameterException;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.Parameter;
import org.codehaus.plexus.configuration.xml.XmlPlexusConfiguration;
import org.junit.jupiter.api.Test;

class OtherPluginsTest {
    @Test
    void aGoalGetsOnlyItsOwnParametersByNameOrAliasOrElseTheirDefaults() throws DuplicateParameterException {
        var goal = new MojoDescriptor();
        for (var name : List.of("skip", "encoding", "summaryFile", "unset")) {
            var parameter = new Parameter();
            parameter.setName(name);
            parameter.setAlias("old-" + name);
            goal.addParameter(parameter);
        }
        goal.setMojoConfiguration(
                new XmlPlexusConfiguration(Dom.of("configuration", Map.of("skip", "${skip}", "summaryFile", "a.xml"))));
        var given = Dom.of("configuration", Map.of("skip", "true", "old-encoding", "UTF-8", "classesDirectory", "out"));

        assertThat(Stream.of(OtherPlugins.configuration(goal, given).getChildren())
                .map(child -> child.getName() + "=" + child.getValue()))
                .containsExactly("skip=true", "encoding=UTF-8", "summaryFile=a.xml");
    }
}
