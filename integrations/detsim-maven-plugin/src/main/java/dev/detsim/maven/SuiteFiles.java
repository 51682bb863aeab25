package dev.detsim.maven;

import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * What TestNG's suite files select and set, in the terms of the JUnit Platform. TestNG's engine cannot read them.
 *
 * @param patterns   the tests, for Surefire's parameter {@code test}
 * @param classes    the listed classes, each with the names of its parameters
 * @param properties the groups, the listeners and the parameters, which TestNG also takes from system properties
 * @param ignored    the attributes that have no counterpart, and do not select tests
 */
record SuiteFiles(Set<String> patterns, Map<String, Set<String>> classes, Map<String, String> properties,
        Set<String> ignored) {
    static final String GROUPS = "testng.groups";
    static final String EXCLUDED_GROUPS = "testng.excludedGroups";
    private static final String LISTENERS = "testng.listeners";
    /** The elements that each element may contain. Those that are no keys may contain none. */
    private static final Map<String, String> CHILDREN = Map.of("suite", "test|parameter|groups|listeners|suite-files",
            "test", "classes|packages|parameter|groups", "classes", "class", "class", "methods|parameter", "methods",
            "include|exclude", "packages", "package", "groups", "run", "run", "include|exclude", "listeners",
            "listener", "suite-files", "suite-file");
    /** The attributes that are translated, or that change no result. */
    private static final String KNOWN = "(name|value|path|class-name|enabled|verbose|preserve-order|thread-count)=.*"
            + "|parallel=(none|false)";

    static SuiteFiles read(List<File> files) throws MojoExecutionException, Untranslatable {
        var suites = new SuiteFiles(new LinkedHashSet<>(), new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
        var seen = new HashSet<File>();
        for (File file : files) {
            suites.addSuite(file, Map.of(), seen);
        }
        if (suites.patterns.isEmpty()) {
            throw new Untranslatable("its suite files " + files + " name no class");
        }
        suites.properties.entrySet().removeIf(
                entry -> entry.getValue().isEmpty() && List.of(GROUPS, EXCLUDED_GROUPS).contains(entry.getKey()));
        suites.classes.values().stream().flatMap(Set::stream)
                .filter(name -> !suites.classes.values().stream().allMatch(names -> names.contains(name)))
                .forEach(name -> suites.ignored.add("the scope of the parameter " + name));
        return suites;
    }

    /** Fails if a listed class does not exist, as TestNG does. A pattern would ignore it. */
    void requireClasses(ClassNames present) throws MojoExecutionException {
        for (String name : classes.keySet()) {
            if (!present.named(name).contains(name)) {
                throw new MojoExecutionException("a suite file lists the class [" + name
                        + "]: expected a class on the test class path. Correct its name, or remove it");
            }
        }
    }

    private void addSuite(File file, Map<String, String> inherited, Set<File> seen)
            throws MojoExecutionException, Untranslatable {
        if (!seen.add(file.toPath().toAbsolutePath().normalize().toFile())) {
            return;
        }
        var suite = parse(file);
        check(suite, file);
        for (String listener : values(suite, "listeners/listener", "class-name")) {
            properties.merge(LISTENERS, listener, (others, one) -> others + "," + one);
        }
        var parameters = parameters(suite, inherited);
        for (var test : suite.getChildren("test")) {
            if (!"false".equals(test.getAttribute("enabled"))) {
                addTest(suite, test, parameters(test, parameters));
            }
        }
        for (String path : values(suite, "suite-files/suite-file", "path")) {
            addSuite(file.toPath().resolveSibling(path).toFile(), parameters, seen);
        }
    }

    private static Xpp3Dom parse(File file) throws MojoExecutionException, Untranslatable {
        if (file.getName().matches(".*\\.ya?ml")) {
            throw new Untranslatable("its suite file [" + file + "] is in YAML");
        }
        try {
            return Dom.read(file);
        } catch (IOException e) {
            throw new MojoExecutionException(
                    "suite file [" + file + "]: expected a readable XML file; check the parameter suiteXmlFiles: " + e,
                    e);
        }
    }

    private void check(Xpp3Dom element, File file) throws Untranslatable {
        Stream.of(element.getAttributeNames()).map(name -> name + "=" + element.getAttribute(name))
                .filter(attribute -> !attribute.matches("(?s)" + KNOWN)).forEach(ignored::add);
        for (var child : element.getChildren()) {
            if (!child.getName().matches(CHILDREN.getOrDefault(element.getName(), ""))) {
                throw new Untranslatable("its suite file [%s] has <%s> in <%s>, which TestNG's engine has no option for"
                        .formatted(file, child.getName(), element.getName()));
            }
            check(child, file);
        }
    }

    private void addTest(Xpp3Dom suite, Xpp3Dom test, Map<String, String> parameters) throws Untranslatable {
        for (var groups : Map.of(GROUPS, "groups/run/include", EXCLUDED_GROUPS, "groups/run/exclude").entrySet()) {
            var names = new TreeSet<>(values(suite, groups.getValue(), "name"));
            names.addAll(values(test, groups.getValue(), "name"));
            set(groups.getKey(), String.join(",", names));
        }
        for (String name : values(test, "packages/package", "name")) {
            setAll(parameters);
            String prefix = name.replaceFirst("\\.?\\*$", "");
            addPattern(quoted(prefix.isEmpty() ? "" : prefix + ".") + (name.endsWith("*") ? ".+" : "[\\w$]+"), "");
        }
        for (var type : elements(test, "classes/class")) {
            var visible = parameters(type, parameters);
            setAll(visible);
            classes.put(String.valueOf(type.getAttribute("name")), visible.keySet());
            var included = values(type, "methods/include", "name");
            var excluded = values(type, "methods/exclude", "name");
            addPattern(quoted(String.valueOf(type.getAttribute("name"))), included.isEmpty() && excluded.isEmpty() ? ""
                    : "#" + (excluded.isEmpty() ? "" : "(?!(?:" + String.join("|", excluded) + ")$)")
                            + (included.isEmpty() ? ".*" : "(?:" + String.join("|", included) + ")"));
        }
    }

    /** Surefire matches the path of a class file, so a dot stands for a separator of directories. */
    private static String quoted(String name) {
        return name.replace("$", "\\$").replace(".", "[^\\w$]");
    }

    private void addPattern(String classes, String methods) throws Untranslatable {
        if (methods.contains(",")) {
            throw new Untranslatable("a pattern for methods in its suite files contains a comma");
        }
        patterns.add("%regex[" + classes + "\\.class" + methods + "]");
    }

    private static Map<String, String> parameters(Xpp3Dom parent, Map<String, String> inherited) {
        var parameters = new TreeMap<>(inherited);
        for (var parameter : parent.getChildren("parameter")) {
            parameters.put(String.valueOf(parameter.getAttribute("name")),
                    String.valueOf(parameter.getAttribute("value")));
        }
        return parameters;
    }

    private void setAll(Map<String, String> parameters) throws Untranslatable {
        for (var parameter : parameters.entrySet()) {
            set(parameter.getKey(), parameter.getValue());
        }
    }

    private void set(String name, String value) throws Untranslatable {
        String other = properties.putIfAbsent(name, value);
        if (other != null && !other.equals(value)) {
            throw new Untranslatable(
                    "its suite files give [%s] several values, and a run has only one".formatted(name));
        }
    }

    private static List<String> values(Xpp3Dom root, String path, String attribute) {
        return elements(root, path).stream().map(element -> String.valueOf(element.getAttribute(attribute))).toList();
    }

    private static List<Xpp3Dom> elements(Xpp3Dom root, String path) {
        List<Xpp3Dom> found = List.of(root);
        for (String name : path.split("/", -1)) {
            found = found.stream().flatMap(element -> Stream.of(element.getChildren(name))).toList();
        }
        return found;
    }
}
