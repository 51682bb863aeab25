package dev.detsim.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.detsim.core.world.World;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rules that keep {@link World} an assembler: each part of a run gets its collaborators, not the world. */
class WorldRulesTest {
    private static final String HOOKS = "dev.detsim.core.world.WorldHooks";
    private static final Set<String> USERS = Set.of(World.class.getName(), HOOKS, "dev.detsim.core.run.BodyThread",
            "dev.detsim.core.run.WarmUpWorld", "dev.detsim.core.run.WorldRun", "dev.detsim.core.run.WorldSim",
            "dev.detsim.core.run.WorldSurroundings", "dev.detsim.core.run.Worlds", "dev.detsim.core.world.Checks");

    /** A class that breaks the rules. */
    record ReachesThroughWorld(World world) {
        long now() {
            return world.clock.now();
        }
    }

    @Test
    void outputAndDiagnosticsDoNotDependOnWorld() {
        noWorldIn("dev.detsim.core.world.output").check(Product.CLASSES);
        noWorldIn("dev.detsim.core.world.diagnostics").check(Product.CLASSES);
        assertRejectsFixture(noWorldIn(ReachesThroughWorld.class.getPackageName()));
    }

    @Test
    void onlyTheListedClassesDependOnWorld() {
        ArchRule rule =
                noClasses().that(describe("are not listed", type -> !USERS.contains(type.getName().split("\\$")[0])))
                        .should().dependOnClassesThat(equivalentTo(World.class));
        rule.check(Product.CLASSES);
        assertRejectsFixture(rule);
    }

    /** The hooks hold their world only so that {@link World#of} can find it. */
    @Test
    void theHooksUseNoMemberOfWorld() {
        noAccessFrom(HOOKS).check(Product.CLASSES);
        assertRejectsFixture(noAccessFrom(ReachesThroughWorld.class.getName()));
    }

    private static ArchRule noWorldIn(String packageName) {
        return noClasses().that().resideInAPackage(packageName).should().dependOnClassesThat(equivalentTo(World.class));
    }

    private static ArchRule noAccessFrom(String className) {
        return noClasses().that().haveFullyQualifiedName(className).should()
                .accessClassesThat(equivalentTo(World.class));
    }

    private static void assertRejectsFixture(ArchRule rule) {
        var fixture = new ClassFileImporter().importClasses(ReachesThroughWorld.class);
        assertThatThrownBy(() -> rule.check(fixture)).isInstanceOf(AssertionError.class)
                .hasMessageContaining("ReachesThroughWorld.now()");
    }
}
