package dev.detsim.gradle;

import dev.detsim.agent.option.OptionLookup;
import java.util.Map;
import java.util.TreeMap;
import org.gradle.api.Project;
import org.gradle.api.Transformer;
import org.gradle.api.provider.Provider;

/**
 * Selects the options among the system properties or environment variables of a build, because Gradle's own filter does not ignore case.
 * Query its providers only while a task runs: the configuration cache would otherwise depend on all properties and variables.
 */
final class GivenOptions implements Transformer<Map<String, String>, Map<String, String>> {
    static Provider<Map<String, String>> properties(Project project) {
        return project.getProviders().systemPropertiesPrefixedBy("").map(new GivenOptions());
    }

    static Provider<Map<String, String>> variables(Project project) {
        return project.getProviders().environmentVariablesPrefixedBy("").map(new GivenOptions());
    }

    @Override
    public Map<String, String> transform(Map<String, String> all) {
        var options = new TreeMap<>(all);
        options.keySet().removeIf(name -> !OptionLookup.hasPrefix(name));
        return options;
    }
}
