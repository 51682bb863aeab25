package dev.detsim.tests.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.detsim.tests.docs.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only {@code core.plan} knows the format of a plan. It migrates older plans, so that all other code has one behavior. */
class PlanFormatBoundaryTest {
    /** A format's number in a name, a text or a comparison, or a use of the member that holds it. */
    private static final Pattern FORMAT =
            Pattern.compile("(?i:format[ _]?\\d)|(?i:format)(\\(\\))? *(==|!=|<=?|>=?) *\\d"
                    + "|(?i:plan_?format)|(?i:plan|settings)\\w*(\\(\\))?(\\.|::)(format(?!\\w|\\([^)])|FORMAT)");
    /** All source sets but the tests, including the hooks and the agent's rule files. */
    private static final Pattern PRODUCT_FILE = Pattern.compile("(integrations/)?detsim-[^/]+/src/(?!test/).*");
    private static final String PLAN_PACKAGE = "detsim-core/src/main/java/dev/detsim/core/plan/";

    /** Stands for a class of the plan package. */
    private record Settings(int format) {
    }

    private static final class FormatCheck {
        static boolean isOld(Settings any) {
            return any.format() < 3;
        }
    }

    private static String path(Path file) {
        return Repository.ROOT.relativize(file).toString();
    }

    private static Stream<String> mentions(Path file) {
        return Repository.text(file).lines().filter(FORMAT.asPredicate()).map(line -> path(file) + ": " + line.strip());
    }

    @Test
    void noFileOutsideThePlanPackageMentionsAFormat() {
        List<Path> files = Repository.files().filter(file -> PRODUCT_FILE.matcher(path(file)).matches())
                .filter(file -> !path(file).startsWith(PLAN_PACKAGE)).toList();

        assertThat(files).extracting(file -> file.getFileName().toString()).contains("DetsimWorld.java",
                "jdk-static.txt", "Link.java", "Planner.java", "WorldsMojo.java");
        assertThat(files.stream().flatMap(PlanFormatBoundaryTest::mentions)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"if (w != null && w.hasFormat5) {", "own a/B.c:La/C; Hooks.initialSinceFormat5",
        "plan.settings().format()", "map(PlanSettings::format)", "int current = PlanSettings.FORMAT;",
        "if (format >= 3) {", "text.startsWith(\"format 2\")", "Waits(int planFormat) {", "BEFORE_FORMAT_4"})
    void eachSpellingOfAFormatCheckIsFound(String line) {
        assertThat(line).containsPattern(FORMAT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"String.format(\"%d\", 3)", "planLine.formatted(3)", "format.add(event);"})
    void otherFormatsAreAllowed(String line) {
        assertThat(line).doesNotContainPattern(FORMAT);
    }

    /** Finds a use of the format whatever the variable is called that holds the plan. */
    private static ArchRule noFormatAccessTo(String planPackage) {
        return noClasses().that().resideOutsideOfPackage("dev.detsim.core.plan").should().accessTargetWhere(
                targetOwner(resideInAPackage(planPackage)).and(target(nameMatching("(?i).*format.*"))));
    }

    @Test
    void noClassAsksThePlanPackageForAFormat() {
        noFormatAccessTo("dev.detsim.core.plan").check(Product.CLASSES);

        assertThat(FormatCheck.isOld(new Settings(2))).isTrue();
        assertThat(noFormatAccessTo(Settings.class.getPackageName())
                .evaluate(new ClassFileImporter().importClasses(FormatCheck.class)).hasViolation()).isTrue();
    }
}
