package dev.detsim.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.junit.Simulation;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.explain.Explainer;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Evidence;
import dev.detsim.runner.finding.Judge;
import dev.detsim.runner.finding.Refusal;
import dev.detsim.runner.finding.TestOutcome;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.output.ReportFile;
import dev.detsim.runner.run.RunTarget;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.Sides;
import java.io.PrintStream;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.engine.TestExecutionResult;

/** The boundaries around the runner and inside it. */
class RunnerBoundaryTest {
    /** A rule, the classes that it applies to, and a class that breaks it. */
    @SuppressWarnings("ImmutableEnumChecker")
    enum Boundary {
        RUNNER_DOES_NOT_USE_JUNIT(resideInAPackage("dev.detsim.runner.."), UsesJUnit.class, mayNotUse("org.junit..")),
        RUNNER_DOES_NOT_USE_THE_ENGINE(resideInAPackage("dev.detsim.runner.."), UsesTheEngine.class,
                mayNotUse("dev.detsim.junit..")),
        ENGINE_LEAVES_FAILURES_TO_THE_RUNNER(resideInAPackage("dev.detsim.junit.."), StartsAJvm.class,
                mayNotUse("dev.detsim.runner.explain..", "dev.detsim.runner.search.shard")),
        VERDICTS_START_NO_JVM(verdicts(), StartsAJvm.class,
                mayNotUse("dev.detsim.runner.jvm", "dev.detsim.runner.plan", "dev.detsim.runner.explain",
                        "dev.detsim.core.run")),
        VERDICTS_WRITE_NOTHING(verdicts(), Prints.class,
                mayNotUse("java.io..", "java.nio..")),
        ONLY_THE_JUDGE_CREATES_A_PASS(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(Judge.class)),
                CreatesAPass.class,
                subjects -> noClasses().that(subjects).should()
                        .accessTargetWhere(describe("creates a verdict", RunnerBoundaryTest::createsAVerdict))),
        SEARCHES_READ_NO_MODE(resideInAPackage("dev.detsim.runner.search.."),
                ReadsTheMode.class,
                subjects -> noClasses().that(subjects).should().dependOnClassesThat().belongToAnyOf(Mode.class)
                        .orShould().callMethod(Settings.class, "mode")),
        SEARCHES_START_NO_JVM(resideInAPackage("dev.detsim.runner.search.."), StartsAJvm.class,
                subjects -> noClasses().that(subjects).should().dependOnClassesThat().belongToAnyOf(SeedProcesses.class,
                        RunTarget.class, PlainJvm.class, Explainer.class)),
        SEARCHES_NEITHER_JUDGE_NOR_REPORT(resideInAPackage("dev.detsim.runner.search.."),
                CreatesAPass.class,
                subjects -> noClasses().that(subjects).should().dependOnClassesThat().belongToAnyOf(Judge.class,
                        TestOutcome.class, ReportFile.class, SummaryRow.class)),
        SHARED_CODE_DOES_NOT_ASK_FOR_A_SEARCH(
                resideInAnyPackage("dev.detsim.runner.run", "dev.detsim.runner.finding")
                        .and(DescribedPredicate.not(verdicts().or(simpleName("Check"))))
                        .or(simpleName("SearchLoop")),
                NamesASearch.class,
                subjects -> noClasses().that(subjects).should().accessFieldWhere(
                        describe("names a search", access -> access.getTarget().getRawType().isEquivalentTo(Check.class)
                                && access.getTargetOwner().isEquivalentTo(Check.class)))),
        ONLY_EXPERIMENTS_START_A_RUN_AFTER_A_FINDING(
                resideInAnyPackage("dev.detsim.runner.explain..", "dev.detsim.runner.output..")
                        .or(simpleName("FindingReports"))
                        .and(DescribedPredicate.not(nameMatching(".*\\.Experiment(s|Jvms)(\\$.*)?"))),
                RunsASeed.class, subjects -> noClasses().that(subjects).should().accessTargetWhere(
                        describe("starts a run", RunnerBoundaryTest::startsARun))),
        ONLY_THE_IDENTITY_COMPARES_FAILURES(
                resideInAnyPackage("dev.detsim.runner..", "dev.detsim.junit..")
                        .and(resideOutsideOfPackage("dev.detsim.runner.finding")),
                ComparesFailures.class, subjects -> noClasses().that(subjects).should().accessTargetWhere(
                        describe("compares failures", RunnerBoundaryTest::comparesFailures))),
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

    private static DescribedPredicate<JavaClass> verdicts() {
        return JavaClass.Predicates.belongToAnyOf(Evidence.class, Judge.class, Refusal.class, TestOutcome.class,
                TestRecord.class, TestResult.class);
    }

    private static Function<DescribedPredicate<JavaClass>, ArchRule> mayNotUse(String... packages) {
        return subjects -> noClasses().that(subjects).should().dependOnClassesThat(resideInAnyPackage(packages));
    }

    private static boolean startsARun(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        return JavaClass.Predicates
                .belongToAnyOf(SeedProcess.class, SeedProcesses.class, SeedRunner.class, Runs.class,
                        RunTarget.class, Sides.class, Simulator.class)
                .test(owner) || owner.getSimpleName().equals("ExperimentJvms")
                || Set.of("Worlds.run", "Trial.runHere", "Trial.forks", "PlainJvm.results")
                        .contains(owner.getSimpleName() + "." + access.getName());
    }

    private static boolean comparesFailures(JavaAccess<?> access) {
        return Set.of("StatedFailure.matches", "StatedFailure.patternOf", "FailureKey.<init>")
                .contains(access.getTargetOwner().getSimpleName() + "." + access.getName());
    }

    record RunsASeed(SeedRunner runner) {
        RunResult run() {
            return runner.run(RunOptions.of(0), _ -> {});
        }
    }

    record ComparesFailures(StatedFailure stated) {
        boolean isStated(Throwable thrown) {
            return stated.matches(thrown);
        }
    }

    private static boolean readsOneOption(JavaMethodCall call) {
        return call.getTargetOwner().isEquivalentTo(Knobs.class)
                && call.getTarget().getRawParameterTypes().stream().anyMatch(type -> type.isEquivalentTo(Knob.class));
    }

    @Test
    void theJudgeCreatesAPassInOnePlace() {
        assertThat(Product.CLASSES.get(TestOutcome.Passed.class).getConstructorCallsToSelf()).hasSize(1);
    }

    private static boolean createsAVerdict(JavaAccess<?> access) {
        return access.getName().equals("<init>") && JavaClass.Predicates
                .belongToAnyOf(TestOutcome.class, TestResult.class).test(access.getTargetOwner());
    }

    record CreatesAPass() {
        TestOutcome outcome() {
            return new TestOutcome.Passed(0);
        }
    }

    record NamesASearch(Check check) {
        boolean isOfFaults() {
            return check == Check.FAULTS;
        }
    }

    record ReadsTheMode(Mode mode) {
    }

    record UsesJUnit(TestExecutionResult result) {
    }

    record UsesTheEngine(Simulation annotation) {
    }

    record StartsAJvm(Explainer explainer) {
    }

    record Prints(PrintStream out) {
    }

    record ReadsOptionText(Knobs options) {
        boolean isSingleSeed() {
            return options.text(Knob.SEED).isPresent();
        }
    }
}
