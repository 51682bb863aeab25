package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.io.File;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that continuous integration compiles every project, and that NullAway sees every source file that is not exempt. */
class BuildCoverageTest {
    /** The paths of input data for tests, which are not part of the build. */
    private static final Pattern TEST_DATA = Pattern.compile("/src/test/(resources|projects)/");
    private static final List<String> FILES = Repository.files()
            .map(file -> Repository.ROOT.relativize(file).toString().replace(File.separatorChar, '/'))
            .filter(TEST_DATA.asPredicate().negate()).toList();
    private static final String ROOT_POM = Repository.text("pom.xml");
    private static final String ALL_MODULES = Repository.text("verification/pom.xml");
    private static final String MODULE = "<module>(.*?)</module>";
    private static final String HOOKS = "detsim-hooks/";

    @Test
    void theProfileLintCompilesEachProjectWithTheLinters() {
        assertThat(unlintedProjects(ALL_MODULES)).isEmpty();
    }

    @Test
    void aModuleThatOnlyOtherProfilesListIsReported() {
        String withoutSpark = ALL_MODULES.replace("<module>../integrations/detsim-spark</module>", "");
        assertThat(unlintedProjects(withoutSpark)).containsExactly("integrations/detsim-spark");
    }

    @Test
    void examplesThatNoModuleLintsAreReported() {
        assertThat(unlintedProjects(ALL_MODULES.replace("<module>example-lint</module>", "")))
                .contains("example-suite", "verification/example-spring");
    }

    @Test
    void nullAwayChecksEachSourceFileThatIsNotExempt() {
        Set<String> exempt = Set.copyOf(Repository.text("build/older-than-lint.txt").lines().toList());
        List<String> sources = FILES.stream().filter(file -> file.endsWith(".java") && !exempt.contains(file)).toList();
        assertThat(sources).isNotEmpty().filteredOn(file -> !isChecked(file, Repository.text(file))).isEmpty();
    }

    @Test
    void sourceFilesThatNullAwayWouldSkipAreReported() {
        assertThat(isChecked("detsim-core/src/main/java/Stray.java", "package dev.detsim.added;")).isTrue();
        assertThat(isChecked("detsim-core/src/main/java/Stray.java", "package org.stray;")).isFalse();
        assertThat(isChecked("detsim-core/src/main/java/Stray.java", "class Stray {}")).isFalse();
        assertThat(isChecked("detsim-core/src/main/java/Stray.java", "package dev.detsim;\n@NullUnmarked")).isFalse();
        assertThat(isChecked("build/Stray.java", "package dev.detsim;")).isFalse();
        assertThat(isChecked(HOOKS + "src/main/java/DetsimAdded.java", "package java.lang;")).isTrue();
        assertThat(isChecked(HOOKS + "src/main/java/Stray.java", "package java.lang;")).isFalse();
    }

    /** Returns the directories of the projects whose sources {@code mvn -Plint} does not pass to the linters. */
    private static List<String> unlintedProjects(String allModules) {
        var always = matches(MODULE, ROOT_POM.substring(0, ROOT_POM.indexOf("</modules>")));
        var further = matches(MODULE, allModules).map(name -> ("verification/" + name).replace("verification/../", ""));
        Set<String> linted =
                Stream.of(always, further,
                        matches(MODULE, profile(ROOT_POM.substring(ROOT_POM.indexOf("<profiles>")), "lint")))
                        .flatMap(some -> some)
                        .flatMap(BuildCoverageTest::projectsLintedBy).collect(Collectors.toSet());
        return FILES.stream().filter(file -> file.endsWith("/pom.xml")).map(file -> file.replace("/pom.xml", ""))
                .filter(project -> !linted.contains(project)).toList();
    }

    /** Returns a module, its own modules and the projects whose sources it compiles, or nothing if it compiles without the linters. */
    private static Stream<String> projectsLintedBy(String module) {
        String pom = Repository.text(module + "/pom.xml");
        var siblings =
                matches("<module>\\.\\./([\\w-]+)</module>", pom).map(name -> module.replaceFirst("[^/]+$", name))
                        .flatMap(BuildCoverageTest::projectsLintedBy);
        return pom.contains("<artifactId>detsim-parent</artifactId>") || pom.contains("<packaging>pom</packaging>")
                ? Stream.of(Stream.of(module), siblings, matches("/\\.\\./\\.\\./([\\w/-]+)/src/test/java<", pom))
                        .flatMap(some -> some)
                : Stream.empty();
    }

    private static String profile(String pom, String id) {
        int start = pom.indexOf("<id>" + id + "</id>");
        return pom.substring(start, pom.indexOf("</profile>", start));
    }

    /** Returns whether a file is in a project and matches NullAway's option {@code AnnotatedPackages}. */
    private static boolean isChecked(String file, String text) {
        String pom = file.startsWith(HOOKS) ? Repository.text(HOOKS + "pom.xml") : ROOT_POM;
        String patterns = matches("<lint.packages>(.*?)<", pom).findFirst().orElseThrow();
        String className = matches("(?m)^package (.*);", text).findFirst().orElse("") + "."
                + file.replaceAll(".*/|\\.java$", "");
        boolean isAnnotated = className.matches("(" + patterns.replace(".", "\\.").replace(',', '|') + ")(\\..*)?");
        boolean optsOut = matches("(?m)^\\s*(@NullUnmarked)", text).findAny().isPresent();
        return FILES.contains(file.replaceFirst("/src/.*", "/pom.xml"))
                && (file.endsWith("/module-info.java") || isAnnotated && !optsOut);
    }

    private static Stream<String> matches(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }
}
