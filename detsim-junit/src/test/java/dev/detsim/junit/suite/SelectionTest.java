package dev.detsim.junit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;

/** What people write into {@code detsim.all}. */
class SelectionTest {
    /** A class that was found, with a tag. */
    private static final class Found extends AbstractTestDescriptor {
        Found(String name) {
            super(UniqueId.forEngine("junit-jupiter"), name, ClassSource.from(name));
        }

        @Override
        public Type getType() {
            return Type.CONTAINER;
        }

        @Override
        public Set<TestTag> getTags() {
            return Set.of(TestTag.create("slow"));
        }
    }

    private static boolean runs(String text, String type) {
        return Selection.of(text).contains(List.of(new Found(type)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "TRUE", "yes", "on", "1", "all", "*", "com.example.ShopTest", "com.example.",
        "com.example", "com.example.*", "com.example.**", "com.", "ShopTest", "a.; com.example.", "a.,com.example",
        "tag:slow", "tag: slow", "!com.example.OtherTest", "a.\n com.example.", "-com.example.OtherTest",
        "true,-com.example.shop."})
    void isMeantForTheClass(String text) {
        assertThat(runs(text, "com.example.ShopTest")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "FALSE", "no", "off", "0", "none", "com.exam", "com.example.Shop",
        "example.ShopTest",
        "Test", "tag:fast", "-ShopTest", "- ShopTest", "!ShopTest", "-", ",", "true,-com.example",
        "com.example.,-com.example.ShopTest", "yes,-tag:slow"})
    void isNotMeantForTheClass(String text) {
        assertThat(runs(text, "com.example.ShopTest")).isFalse();
    }

    @Test
    void namesThatNothingHasAreToldOnce() {
        var loader = SelectionTest.class.getClassLoader();
        var selection = Selection.of("dev.detsim.junit.suite.SelectoinTest,SelectionTest,dev.detsim.,-com.acme.,tag:x");
        assertThat(MissingNames.of(selection, loader)).satisfiesExactly(
                slip -> assertThat(slip)
                        .isEqualTo(
                                "detsim: detsim.all names [dev.detsim.junit.suite.SelectoinTest], but this module has"
                                        + " no such class or package: did you mean dev.detsim.junit.suite.SelectionTest?"),
                other -> assertThat(other)
                        .startsWith("detsim: detsim.all names [com.acme], but this module has no such class"
                                + " or package: expected a comma-separated list of classes (com.example.ShopTest), packages"));
        assertThat(MissingNames.of(selection, loader)).isEmpty();
        assertThat(MissingNames.of(Selection.ALL, loader)).isEmpty();
    }

    @Test
    void nestedClassesAreNotNamed() {
        var selection = Selection.of("dev.detsim.junit.suite.SelectionTest$Found");
        assertThat(MissingNames.of(selection, SelectionTest.class.getClassLoader())).singleElement().asString()
                .contains("[dev.detsim.junit.suite.SelectionTest$Found], but this module has no such class");
    }

    @Test
    void tagsThatAreNearlyOthersAreTold() {
        var selection = Selection.of("com.example.,tag:slwo,-tag:database");
        assertThat(MissingNames.slips(selection, Set.of("slow", "quick"))).containsExactly(
                "detsim: detsim.all names [tag:slwo], but no test class that ran in this module has that tag: did you mean tag:slow?");
    }

    @Test
    void valueThatMeansNothingIsToldOnce() {
        assertThat(MissingNames.idle("com.example.Shop")).containsExactly(
                "detsim: detsim.all is [com.example.Shop], which matches no test class in this module, so the tests ran"
                        + " without simulation");
        assertThat(MissingNames.idle("com.example.Shop")).isEmpty();
    }
}
