package dev.detsim.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.random.Seed;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A part of a world takes its values from {@link Seed}, which records them. A class of plain tests gets only one seed if nothing was recorded,
 * so each other use of the seed needs a reason why no such test can see it.
 */
class SeedBoundaryTest {
    /** These only choose the timing and order of threads, which takes a clock or a second thread to notice. Both are recorded. */
    private static final List<String> TIMING = List.of("Schedule", "WakeUps", "Processors", "Choices", "ProcessRuntime",
            "SimThread", "Containers", "MemoryDiagnostics", "WorldContext", "HostDisks");
    /** These run only for a test that has a {@code Sim}, or in a search that does not skip seeds. */
    private static final List<String> NOT_IN_PLAIN_SEEDS =
            List.of("WorldSim", "Nemesis", "CustomFaults", "CallSites", "Variants");
    /** These create the {@link Seed}, or name the seed in plans and output. {@code Detsim.where} records its own use of {@code RunLog}. */
    private static final List<String> NAMING =
            List.of("World", "WorldRun", "RunOptions", "RunPlan", "PlanText", "RunLog",
                    "Endings", "SlowRuns");

    /** A class that breaks the rule. */
    record TakesTheKey(RunPlan plan) {
        long value() {
            return plan.key();
        }
    }

    @Test
    void onlyTheListedClassesUseTheSeedWithoutARecord() {
        var simulator = Product.CLASSES.that(describe("belong to a world",
                type -> type.getName().matches("dev\\.detsim\\.(core|net|fs|natives)\\..*")));
        assertThat(usersIn(simulator)).containsExactlyInAnyOrderElementsOf(
                Stream.of(TIMING, NOT_IN_PLAIN_SEEDS, NAMING).flatMap(List::stream).toList());
    }

    @Test
    void theRuleFindsAnotherUser() {
        assertThat(usersIn(new ClassFileImporter().importClasses(TakesTheKey.class))).containsExactly("TakesTheKey");
    }

    private static List<String> usersIn(JavaClasses classes) {
        return classes.stream()
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(SeedBoundaryTest::isUnrecorded))
                .map(type -> type.getSimpleName()).distinct().toList();
    }

    private static boolean isUnrecorded(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        return access.getName().matches("(f|\\w+F)orTiming") || (Set.of("key", "seed").contains(access.getName())
                && (owner.isEquivalentTo(RunPlan.class) || owner.isEquivalentTo(RunOptions.class)));
    }
}
