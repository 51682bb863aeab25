package dev.detsim.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.detsim.Simulator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Which module may know which. */
class ArrowsTest {
    private static final String VM = "dev.detsim.core.vm";
    private static final String OPTIONS = "dev.detsim.agent.option";
    /** The hooks by which continuations run, and HotSpot is read and changed. */
    private static final Set<String> HOT_SPOT =
            Set.of("java.lang.DetsimVirtualThreads", "java.lang.DetsimPatience", "java.lang.DetsimVm");

    @Test
    void theHooksKnowNothingOfDetsim() {
        nothingBut("java.lang", new String[] {});
    }

    @Test
    void theAgentKnowsOnlyItself() {
        nothingBut("dev.detsim.agent..", "dev.detsim.agent..");
    }

    /** Of the agent, it uses only {@code ClassFileReader} and the lookup of options. */
    @Test
    void theCoreKnowsOnlyItselfAndTheHooks() {
        nothingBut("dev.detsim.core..", "dev.detsim", "dev.detsim.api", "dev.detsim.agent", OPTIONS,
                "dev.detsim.core..");
    }

    @Test
    void whatProductionCodeCallsKnowsOnlyItself() {
        nothingBut("dev.detsim.api", "dev.detsim.api");
    }

    @Test
    void theApiKnowsOfTheCoreHowToRunAndWhatARunIs() {
        nothingBut("dev.detsim", "dev.detsim", "dev.detsim.agent", "dev.detsim.core.run", "dev.detsim.core.plan",
                "dev.detsim.core.trace");
    }

    @Test
    void theNetworkKnowsTheCore() {
        nothingBut("dev.detsim.net..", "dev.detsim", "dev.detsim.core..", "dev.detsim.net..");
    }

    @Test
    void theDisksKnowTheCore() {
        nothingBut("dev.detsim.fs..", "dev.detsim", "dev.detsim.core..", "dev.detsim.fs..");
    }

    @Test
    void theRunnerKnowsTheCoreAndFindsNetworkAndDisksAtRunTime() {
        nothingBut("dev.detsim.runner..", "dev.detsim", "dev.detsim.api", "dev.detsim.agent", OPTIONS,
                "dev.detsim.core..",
                "dev.detsim.runner..");
    }

    /** Its entry asks that of the agent whether the JVM is too old. */
    @Test
    void theEngineKnowsTheCoreAndFindsNetworkAndDisksAtRunTime() {
        nothingBut("dev.detsim.junit..", "dev.detsim", "dev.detsim.api", "dev.detsim.agent", OPTIONS,
                "dev.detsim.core..",
                "dev.detsim.runner..", "dev.detsim.junit..");
    }

    @Test
    void theChecksKnowNothingOfTheSimulator() {
        nothingBut("dev.detsim.check..", "dev.detsim.check..");
    }

    @Test
    void theWorkloadsUseOnlyTheChecksAndTheWorldsInterface() {
        nothingBut("dev.detsim.workload..", "dev.detsim", "dev.detsim.check", "dev.detsim.workload",
                "dev.detsim.core.access");
    }

    /** Who runs next and what time it is can be read without knowing the JVM, and tested without a thread. */
    @Test
    void schedulesAndTimeKnowNoThreads() {
        noClasses().that()
                .resideInAnyPackage("dev.detsim.core.schedule", "dev.detsim.core.time", "dev.detsim.core.plan").should()
                .dependOnClassesThat(resideInAPackage(VM)
                        .or(describe("are hooks", type -> type.getName().startsWith("java.lang.Detsim"))))
                .check(Product.CLASSES);
    }

    /** Each part is handed what it uses. */
    @Test
    void theThreadsOfTheJvmKnowNoWorld() {
        nothingBut(VM, "dev.detsim", VM, "dev.detsim.core.driver", "dev.detsim.core.process", "dev.detsim.core.random",
                "dev.detsim.core.schedule", "dev.detsim.core.time", "dev.detsim.core.trace");
    }

    /** What must be checked for another JDK lies in one package, but for flags that are set before the first world. */
    @Test
    void onlyOnePackageRunsContinuationsAndReadsHotSpot() {
        noClasses().that().resideInAPackage("dev.detsim.core..").and().resideOutsideOfPackage(VM)
                .and().doNotHaveFullyQualifiedName("dev.detsim.core.run.JvmSetup").should()
                .dependOnClassesThat(
                        describe("run continuations or read HotSpot", type -> HOT_SPOT.contains(type.getName())))
                .check(Product.CLASSES);
    }

    /** Else a project that is a module could not use both jars. */
    @Test
    void eachPackageIsInOneJar() {
        Map<String, Set<String>> jars = new TreeMap<>();
        for (JavaClass type : Product.CLASSES) {
            String file = type.getSource().orElseThrow().getUri().toString();
            jars.computeIfAbsent(type.getPackageName(), _ -> new TreeSet<>())
                    .add(file.substring(0, file.indexOf(type.getPackageName().replace('.', '/'))));
        }
        assertThat(jars).hasSizeGreaterThan(10).allSatisfy((_, of) -> assertThat(of).hasSize(1));
    }

    /** What can be read from the bottom up. The entry of the API leads to all that runs a world. */
    @Test
    void noPackageIsInACircle() {
        slices().assignedFrom(new ByPackage()).should().beFreeOfCycles()
                .ignoreDependency(belongToAnyOf(Simulator.class), alwaysTrue()).check(Product.CLASSES);
    }

    private static final class ByPackage implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return type.getPackageName().startsWith("dev.detsim") ? SliceIdentifier.of(type.getPackageName())
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "packages";
        }
    }

    /** Of detsim and its parts: the JDK, and what a module's pom names, are not this rule's concern. */
    private static void nothingBut(String module, String... known) {
        ArchRule rule = noClasses().that().resideInAPackage(module).should().dependOnClassesThat(
                resideInAnyPackage("dev.detsim", "dev.detsim..").and(not(resideInAnyPackage(known))));
        rule.check(Product.CLASSES);
    }
}
