package dev.detsim.maven;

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
import org.codehaus.plexus.configuration.PlexusConfiguration;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Runs goals of other plugins for the current project, whether it knows them or not. */
record OtherPlugins(MavenSession session, BuildPluginManager plugins) {
    void run(Plugin plugin, String goal, TestExecution execution) throws MojoExecutionException, MojoFailureException {
        try {
            var mojo = plugins.getMojoDescriptor(plugin, goal,
                    session.getCurrentProject().getRemotePluginRepositories(), session.getRepositorySession());
            var run = new MojoExecution(mojo, execution.id());
            run.setConfiguration(
                    Xpp3Dom.mergeXpp3Dom(execution.configuration(), defaults(mojo.getMojoConfiguration())));
            plugins.executeMojo(session, run);
        } catch (PluginManagerException | PluginConfigurationException | PluginResolutionException
                | PluginNotFoundException | PluginDescriptorParsingException | MojoNotFoundException
                | InvalidPluginDescriptorException e) {
            throw new MojoExecutionException(plugin.getId() + " cannot run its goal [" + goal + "]: " + e.getMessage(),
                    e);
        }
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
