package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each long test has a quick form. {@link BuildCoverageTest} checks that CI builds every module, and {@code SlicesTest} that it runs every slow test. */
class TestSelectionTest {
    /** The text of each test source of the build, by its path. */
    private static final Map<String, String> TESTS = Repository.sources().stream()
            .map(file -> Repository.ROOT.relativize(file).toString().replace(File.separatorChar, '/'))
            .filter(file -> file.matches("(?!.*/src/test/(resources|projects)/).*/src/test/java/.*")
                    && !file.endsWith("/TestSelectionTest.java"))
            .collect(Collectors.toMap(file -> file, Repository::text));
    private static final Pattern LONG_TEST =
            Pattern.compile("@LongTest\\b(?:\\(\\s*(quickForm|noQuickForm) =\\s*\"([^\"]+)\"\\))?");
    private static final String ALL_TESTS = "<groups>${slowModule.groups}</groups>";

    @Test
    void eachLongTestHasAQuickFormOrAReason() {
        assertThat(TESTS.values()).anyMatch(LONG_TEST.asPredicate());
        assertThat(TESTS).allSatisfy((file, source) -> assertThat(unexcused(source)).as(file).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"@Tag(\"proof\") @Test void a() {}", "@LongTest @Test void a() {}",
        "@LongTest(noQuickForm = \"\") @Test void a() {}", "@LongTest(quickForm = \"b\") @Test void a() {}",
        "@LongTest(quickForm = \"a\") @Test void a() {}",
        "@LongTest(quickForm = \"b\") @Test void a() {}\n\nvoid b() {}",
        "@LongTest(quickForm = \"b\")\nclass A {\n\n@Test void b() {}}"})
    void aLongTestThatNothingStandsInForIsReported(String source) {
        assertThat(unexcused(source)).hasSize(1);
    }

    /** Returns the annotations that take a test out of CI without a reason or a quick form that CI runs. */
    private static List<String> unexcused(String source) {
        var longTests = LONG_TEST.matcher(source).results()
                .filter(found -> found.group(1) == null
                        || found.group(1).equals("quickForm") && !runsInCi(found.group(2), source))
                .map(found -> found.group());
        return Stream.concat(longTests, Stream.of("Tag(\"proof\")").filter(source::contains)).toList();
    }

    private static boolean runsInCi(String method, String source) {
        return !Pattern.compile("(?m)^@LongTest.*\n(@.*\n)*class ").matcher(source).find()
                && Stream.of(source.split("\n\n"))
                        .anyMatch(member -> member.contains("void " + method + "(") && !member.contains("@LongTest")
                                && member.matches("(?s).*@(Test|ParameterizedTest|Simulation)\\b.*"));
    }

    /** Otherwise {@code -Pslow} would skip the module's tests that have no tag. */
    @Test
    void aModuleWhoseTestsVerifySkipsRunsAllOfThemInCi() {
        String root = Repository.text("pom.xml");
        String verified = root.substring(0, root.indexOf("</modules>", root.indexOf("<id>all</id>")));

        assertThat(TESTS.keySet().stream().map(file -> file.replaceFirst("/src/.*", "")).distinct())
                .allSatisfy(module -> {
                    String pom = Repository.text(module + "/pom.xml");
                    boolean isVerified =
                            verified.contains("<module>" + module + "</module>") && !pom.contains("slowModule.skip");
                    if (pom.contains("<artifactId>detsim-parent</artifactId>")) {
                        assertThat(pom.contains(ALL_TESTS)).as("%s has %s", module, ALL_TESTS).isEqualTo(!isVerified);
                    }
                });
    }

    @Test
    void onlyTheTestKitStartsJvms() {
        assertThat(TESTS).allSatisfy((file, source) -> assertThat(source.contains("\"bin\", \"java\""))
                .as("%s must use AnotherJvm", file).isFalse());
    }
}
