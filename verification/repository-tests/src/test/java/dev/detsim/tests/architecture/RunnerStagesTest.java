package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The runner has one package for each stage, and a stage uses only earlier ones. A subpackage belongs to its parent's stage. */
class RunnerStagesTest {
    private static final String RUNNER = "dev.detsim.runner";
    /** The package of the public API, which is above all stages. */
    private static final String API = "";
    /** The packages in their order. The first two have shared types, and the last two connect the stages. */
    private static final List<String> ORDER =
            List.of("sweep", "common", "option", "jvm", "plan", "finding", "run", "search", "explain", "output",
                    "session", API);

    @Test
    void everyPackageHasItsPlaceInTheOrder() {
        assertThat(classes().map(RunnerStagesTest::stageOf).distinct()).containsExactlyInAnyOrderElementsOf(ORDER);
    }

    @Test
    void noStageUsesALaterOne() {
        assertThat(usesOfLaterStages(ORDER))
                .as("move the code to the stage that needs it, or let the session pass it in").isEmpty();
    }

    @Test
    void aUseOfALaterStageIsNoticed() {
        assertThat(usesOfLaterStages(ORDER.reversed())).isNotEmpty();
    }

    private static List<String> usesOfLaterStages(List<String> order) {
        return classes().flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> isOfRunner(use.getTargetClass())
                        && order.indexOf(stageOf(use.getTargetClass())) > order.indexOf(stageOf(use.getOriginClass())))
                .map(Dependency::getDescription).toList();
    }

    private static Stream<JavaClass> classes() {
        return Product.CLASSES.stream().filter(RunnerStagesTest::isOfRunner);
    }

    private static boolean isOfRunner(JavaClass type) {
        return type.getPackageName().startsWith(RUNNER);
    }

    private static String stageOf(JavaClass type) {
        return type.getPackageName().substring(RUNNER.length()).replaceFirst("^\\.(\\w+).*", "$1");
    }
}
