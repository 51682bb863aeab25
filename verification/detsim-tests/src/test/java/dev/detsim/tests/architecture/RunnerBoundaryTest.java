package dev.detsim.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.detsim.junit.Simulation;
import dev.detsim.runner.failure.FailurePipeline;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Knobs;
import dev.detsim.tests.docs.Repository;
import java.io.PrintStream;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.engine.TestExecutionResult;

/** The boundaries around the runner and inside it. */
class RunnerBoundaryTest {
    private static final int MOST_JUNIT_LINES = 6400;

    /** A rule, the classes that it applies to, and a class that breaks it. */
    @SuppressWarnings("ImmutableEnumChecker")
    enum Boundary {
        RUNNER_DOES_NOT_USE_JUNIT(resideInAPackage("dev.detsim.runner.."), UsesJUnit.class, mayNotUse("org.junit..")),
        RUNNER_DOES_NOT_USE_THE_ENGINE(resideInAPackage("dev.detsim.runner.."), UsesTheEngine.class,
                mayNotUse("dev.detsim.junit..")),
        ENGINE_LEAVES_FAILURES_TO_THE_RUNNER(resideInAPackage("dev.detsim.junit.."), StartsAJvm.class,
                mayNotUse("dev.detsim.runner.failure", "dev.detsim.runner.shrink", "dev.detsim.runner.shard")),
        VERDICTS_START_NO_JVM(resideInAPackage("dev.detsim.runner.verdict"), StartsAJvm.class,
                mayNotUse("dev.detsim.runner.jvm", "dev.detsim.runner.trial", "dev.detsim.runner.failure",
                        "dev.detsim.core.run")),
        VERDICTS_WRITE_NOTHING(resideInAPackage("dev.detsim.runner.verdict"), Prints.class,
                mayNotUse("java.io..", "java.nio..")),
        ONLY_THE_PARSER_READS_OPTION_TEXT(resideOutsideOfPackage("dev.detsim.runner.option"), ReadsOptionText.class,
                subjects -> noClasses().that(subjects).should().callMethodWhere(
                        describe("reads one option", RunnerBoundaryTest::readsOneOption)));

        final DescribedPredicate<JavaClass> subjects;
        final Class<?> violator;
        final Function<DescribedPredicate<JavaClass>, ArchRule> rule;

        Boundary(DescribedPredicate<JavaClass> subjects, Class<?> violator,
                Function<DescribedPredicate<JavaClass>, ArchRule> rule) {
            this.subjects = subjects;
            this.violator = violator;
            this.rule = rule;
        }
    }

    @ParameterizedTest
    @EnumSource
    void holds(Boundary boundary) {
        boundary.rule.apply(boundary.subjects).check(Product.CLASSES);
    }

    @ParameterizedTest
    @EnumSource
    void failsWhenCrossed(Boundary boundary) {
        var violator = new ClassFileImporter().importClasses(boundary.violator);
        assertThat(boundary.rule.apply(DescribedPredicate.alwaysTrue()).evaluate(violator).hasViolation()).isTrue();
    }

    @Test
    void theEngineStaysSmall() {
        var module = Repository.ROOT.resolve("detsim-junit/src");
        assertThat(Repository.sources().stream()
                .filter(file -> file.startsWith(module) && !file.startsWith(module.resolve("test")))
                .mapToLong(file -> Repository.text(file).lines().count()).sum()).isBetween(1L, (long) MOST_JUNIT_LINES);
    }

    private static Function<DescribedPredicate<JavaClass>, ArchRule> mayNotUse(String... packages) {
        return subjects -> noClasses().that(subjects).should().dependOnClassesThat(resideInAnyPackage(packages));
    }

    private static boolean readsOneOption(JavaMethodCall call) {
        return call.getTargetOwner().isEquivalentTo(Knobs.class)
                && call.getTarget().getRawParameterTypes().stream().anyMatch(type -> type.isEquivalentTo(Knob.class));
    }

    record UsesJUnit(TestExecutionResult result) {
    }

    record UsesTheEngine(Simulation annotation) {
    }

    record StartsAJvm(FailurePipeline pipeline) {
    }

    record Prints(PrintStream out) {
    }

    record ReadsOptionText(Knobs options) {
        boolean isSingleSeed() {
            return options.text(Knob.SEED).isPresent();
        }
    }
}
