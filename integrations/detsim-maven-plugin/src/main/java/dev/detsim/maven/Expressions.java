package dev.detsim.maven;

import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Maven's evaluator for the current project. */
interface Expressions {
    /** Returns the value of an expression, or an empty string if it has none. */
    String text(String expression) throws MojoExecutionException;

    /** Returns the value of a plugin's parameter, which comes from a property unless the configuration has it. */
    default String value(Xpp3Dom configuration, String parameter, String property) throws MojoExecutionException {
        return text(Dom.expression(configuration, parameter, property));
    }

    /** Returns the elements of a list parameter. */
    default List<String> list(Xpp3Dom configuration, String parameter, String property) throws MojoExecutionException {
        return Dom.list(configuration, parameter, value(configuration, parameter, property));
    }
}
