package dev.detsim.maven;

import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Reads the parameters of a plugin in any module of the build. {@link Expressions} can evaluate only those of the current one.
 *
 * @param given Maven's system properties and those on its command line, which override the module's
 */
record ModuleParameters(MavenProject module, Properties given) {
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]+)}");

    /** Returns the value of a parameter. It still names a property if a plugin defines that property during the build. */
    String value(Xpp3Dom configuration, String parameter, String property) {
        String value = Dom.expression(configuration, parameter, property);
        var reference = PROPERTY.matcher(value);
        return !reference.matches() ? value
                : given.getProperty(reference.group(1), module.getProperties().getProperty(reference.group(1), ""));
    }

    /** Returns the elements of a list parameter. */
    List<String> list(Xpp3Dom configuration, String parameter, String property) {
        return Dom.list(configuration, parameter, value(configuration, parameter, property));
    }
}
