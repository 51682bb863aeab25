package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a project on Java 17 compiles against or loads is compiled for Java 17, and reaches newer classes only where it has checked the JDK. */
class Java17Test {
    private static final Set<String> PACKAGES =
            Set.of("dev.detsim", "dev.detsim.api", "dev.detsim.agent", "dev.detsim.check", "dev.detsim.workload",
                    "dev.detsim.junit", "dev.detsim.junit.engine", "dev.detsim.junit.entry",
                    "dev.detsim.junit.extension", "dev.detsim.runner.common.exchange",
                    "dev.detsim.runner.common.plugin",
                    "dev.detsim.runner.jvm.launch", "dev.detsim.runner.output.table",
                    "dev.detsim.agent.option", "dev.detsim.core.access",
                    "dev.detsim.core.secret");
    /** The classes whose code for newer JDKs runs only after a check, or only inside a simulation. */
    private static final Set<String> GUARDED =
            Set.of("Simulator", "RunResult", "ErrorHandlingError", "StuckError", "TimeLimitError", "WorldExtension",
                    "SampleHook",
                    "StatisticsHook", "CoverageCheck", "InputSurvey");
    private static final int JAVA_17 = 61;

    private static Stream<JavaClass> classes() {
        return Product.CLASSES.stream().filter(type -> PACKAGES.contains(type.getPackageName()));
    }

    @Test
    void theClassFilesAreForJava17() throws IOException {
        assertThat(classes().map(JavaClass::getPackageName).distinct()).containsExactlyInAnyOrderElementsOf(PACKAGES);
        for (var type : classes().toList()) {
            try (var file = type.getSource().orElseThrow().getUri().toURL().openStream()) {
                assertThat((int) file.readNBytes(8)[7]).as(type.getName()).isLessThanOrEqualTo(JAVA_17);
            }
        }
    }

    @Test
    void onlyGuardedClassesUseNewerOnes() {
        var users = classes().filter(
                type -> type.getDirectDependenciesFromSelf().stream().map(use -> use.getTargetClass().getPackageName())
                        .anyMatch(target -> target.startsWith("dev.detsim") && !PACKAGES.contains(target)));

        assertThat(users.map(type -> type.getName().replaceAll(".*\\.|\\$.*", "")).distinct())
                .containsExactlyInAnyOrderElementsOf(GUARDED);
    }
}
