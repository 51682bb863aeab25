package dev.detsim.maven;

import java.util.List;
import java.util.Optional;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.InvalidPluginDescriptorException;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.MojoNotFoundException;
import org.apache.maven.plugin.PluginConfigurationException;
import org.apache.maven.plugin.PluginDescriptorParsingException;
import org.apache.maven.plugin.PluginManagerException;
import org.apache.maven.plugin.PluginNotFoundException;
import org.apache.maven.plugin.PluginResolutionException;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.codehaus.plexus.configuration.PlexusConfiguration;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Runs goals of other plugins for the current project, whether it knows them or not. */
record OtherPlugins(MavenSession session, BuildPluginManager plugins) {
    private static final String IMPLEMENTATION = "implementation";

    void run(Plugin plugin, String goal, TestExecution execution) throws MojoExecutionException, MojoFailureException {
        try {
            var mojo = plugins.getMojoDescriptor(plugin, goal,
                    session.getCurrentProject().getRemotePluginRepositories(), session.getRepositorySession());
            var run = new MojoExecution(mojo, execution.id());
            run.setConfiguration(configuration(mojo, execution.configuration()));
            plugins.executeMojo(session, run);
        } catch (PluginManagerException | PluginConfigurationException | PluginResolutionException
                | PluginNotFoundException | PluginDescriptorParsingException | MojoNotFoundException
                | InvalidPluginDescriptorException e) {
            throw new MojoExecutionException(plugin.getId() + " cannot run its goal [" + goal + "]: " + e.getMessage(),
                    e);
        }
    }

    /** As in Maven, a goal gets only the parameters that it declares, by their names or aliases, with their defaults. */
    static Xpp3Dom configuration(MojoDescriptor mojo, Xpp3Dom given) {
        var defaults = defaults(mojo.getMojoConfiguration());
        var declared = Dom.of("configuration");
        for (var parameter : Optional.ofNullable(mojo.getParameters()).orElse(List.of())) {
            var own = Optional.ofNullable(given.getChild(parameter.getName()))
                    .or(() -> Optional.ofNullable(parameter.getAlias()).map(given::getChild))
                    .map(child -> new Xpp3Dom(child, parameter.getName()));
            var value = Xpp3Dom.mergeXpp3Dom(own.orElse(null), defaults.getChild(parameter.getName()), true);
            if (value != null) {
                if (value.getAttribute(IMPLEMENTATION) == null && parameter.getImplementation() != null) {
                    value.setAttribute(IMPLEMENTATION, parameter.getImplementation());
                }
                declared.addChild(value);
            }
        }
        return declared;
    }

    /** A plugin of Maven's own. */
    static Plugin plugin(String name, String version) {
        var plugin = new Plugin();
        plugin.setGroupId("org.apache.maven.plugins");
        plugin.setArtifactId(name);
        plugin.setVersion(version);
        return plugin;
    }

    private static Xpp3Dom defaults(PlexusConfiguration configuration) {
        var dom = new Xpp3Dom(configuration.getName());
        dom.setValue(configuration.getValue(null));
        for (var name : configuration.getAttributeNames()) {
            dom.setAttribute(name, configuration.getAttribute(name, null));
        }
        for (var child : configuration.getChildren()) {
            dom.addChild(defaults(child));
        }
        return dom;
    }
}
