package dev.detsim.ci;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the test classes of all modules. It starts from the files, not from the POMs' lists of modules, which could omit one. */
final class TestClasses {
    /** Surefire's default includes. */
    private static final Pattern SOURCE = Pattern
            .compile("(.*?)/src/test/java/((?:.*/)?(?:Test\\w*|\\w*Test|\\w*Tests|\\w*TestCase))\\.java");
    /** Projects that tests build as their input, and the example that only {@code example-suite/try} builds. */
    private static final Pattern TEST_DATA = Pattern.compile("^example-suite/|/src/test/(resources|projects)/");
    /** The module that compiles and runs the tests of the project {@code example}. */
    private static final String EXAMPLE_MODULE = "verification/runner-tests";

    private TestClasses() {
    }

    static List<TestClass> in(Path root) {
        return new Git(root).files().stream().filter(TEST_DATA.asPredicate().negate())
                .flatMap(file -> read(root, file)).toList();
    }

    private static Stream<TestClass> read(Path root, String file) {
        var path = SOURCE.matcher(file);
        if (!path.matches() || !Files.exists(root.resolve(file))) {
            return Stream.empty();
        }
        String module = path.group(1).equals("example") ? EXAMPLE_MODULE : path.group(1);
        String pom = TextFiles.read(root.resolve(module).resolve("pom.xml"));
        if (pom.contains("<exclude>**/" + Path.of(file).getFileName() + "</exclude>")) {
            return Stream.empty();
        }
        return Stream.of(new TestClass(module, path.group(2).replace('/', '.'), file,
                TestMethods.in(TextFiles.read(root.resolve(file)), lowestTier(pom))));
    }

    /** A slow module runs its tests without a tag in the profile {@code slow}. So does a project with another parent. */
    private static Tier lowestTier(String pom) {
        boolean isSlow = pom.contains("<groups>${slowModule.groups}</groups>")
                || !pom.contains("<artifactId>detsim-parent</artifactId>");
        return isSlow ? Tier.SLOW : Tier.FAST;
    }
}
