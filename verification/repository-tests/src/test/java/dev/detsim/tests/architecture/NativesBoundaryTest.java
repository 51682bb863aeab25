package dev.detsim.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.lang.ArchRule;
import org.junit.jupiter.api.Test;

/** The boundary of detsim-natives. Each rule is also applied to a module that breaks it, to show that the rule can fail. */
class NativesBoundaryTest {
    private static final String NATIVES = "dev.detsim.natives..";
    private static final String CORE = "dev.detsim.core..";

    @Test
    void noOtherModuleDependsOnNatives() {
        isUsedByNoOtherModule(NATIVES).check(Product.CLASSES);
        assertThatThrownBy(() -> isUsedByNoOtherModule("dev.detsim.api..").check(Product.CLASSES))
                .isInstanceOf(AssertionError.class).hasMessageContaining("dev.detsim.core.");
    }

    @Test
    void nativesDependsOnlyOnTheCore() {
        dependsOnlyOn(NATIVES, CORE).check(Product.CLASSES);
        assertThatThrownBy(() -> dependsOnlyOn(NATIVES, "dev.detsim.fs..").check(Product.CLASSES))
                .isInstanceOf(AssertionError.class).hasMessageContaining("dev.detsim.core.vm.");
    }

    private static ArchRule isUsedByNoOtherModule(String module) {
        return noClasses().that().resideOutsideOfPackage(module).should().dependOnClassesThat()
                .resideInAPackage(module);
    }

    private static ArchRule dependsOnlyOn(String module, String dependency) {
        return noClasses().that().resideInAPackage(module).should()
                .dependOnClassesThat(resideInAPackage("dev.detsim..").and(not(resideInAnyPackage(module, dependency))));
    }
}
