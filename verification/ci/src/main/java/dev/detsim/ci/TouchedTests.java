package dev.detsim.ci;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the test classes that a change has touched. Changes to main code select nothing, because nearly every test depends on the core. */
final class TouchedTests {
    /** A file beside the tests. Its name is that of a Java class, or of the topmost directory or file among the test data. */
    private static final Pattern TEST_FILE =
            Pattern.compile("(.*?)/src/test/(?:(?:resources|projects)/(?!dev/)([^/]+).*|.*/([^/.]+)[^/]*)");

    private TouchedTests() {
    }

    /** Returns the classes whose source has changed. */
    static List<TestClass> edited(List<TestClass> classes, List<String> changed) {
        return classes.stream().filter(type -> changed.contains(type.file())).toList();
    }

    /** Returns the other classes whose source names a changed helper, sample or resource of their module. */
    static List<TestClass> users(Path root, List<TestClass> classes, List<String> changed) {
        var files = changed.stream().map(TEST_FILE::matcher).filter(matcher -> matcher.matches())
                .map(file -> new Name(file.group(1), file.group(2) != null ? file.group(2) : file.group(3))).distinct()
                .toList();
        return classes.stream().filter(type -> !changed.contains(type.file())).filter(type -> {
            String source = TextFiles.read(root.resolve(type.file()));
            return files.stream().anyMatch(file -> file.module.equals(type.module()) && file.isIn(source));
        }).toList();
    }

    /** Returns the first class of each module whose POM names a changed script. CI runs such a script with the tests of that module. */
    static List<TestClass> ofScripts(Path root, List<TestClass> classes, List<String> changed) {
        var scripts = changed.stream().filter(file -> file.matches("build/[\\w-]+")).toList();
        var modules = new HashSet<String>();
        return classes.stream().filter(type -> modules.add(type.module())).filter(type -> {
            String pom = TextFiles.read(root.resolve(type.module()).resolve("pom.xml"));
            return scripts.stream().anyMatch(script -> new Name(type.module(), script).isIn(pom));
        }).toList();
    }

    private record Name(String module, String word) {
        boolean isIn(String source) {
            return Pattern.compile("(?<!\\w)" + Pattern.quote(word) + "(?!\\w)").matcher(source).find();
        }
    }
}
