package dev.detsim.junit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.UniqueId;

class TestMethodTest {
    private static final String TOP = TestMethodTest.class.getName();
    private static final UniqueId JUPITER = UniqueId.forEngine("junit-jupiter").append("class", TOP);
    private static final UniqueId VINTAGE = UniqueId.forEngine("junit-vintage").append("runner", TOP);

    /** Has an inner class for those that inherit from it. */
    static class Base {
        class Inner {
        }
    }

    static class Outer extends Base {
        class Own {
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pays()                                      | pays
            adds 1, then 2 (twice)(int, int[])          | adds 1, then 2 (twice)
            """)
    void isReadFromIdsOfJupiter(String signature, String name) {
        assertThat(TestMethod.of(TestMethodTest.class, JUPITER.append("method", signature).toString()))
                .isEqualTo(new TestMethod(TOP, name));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pays(com.acme.T)          | pays
            pays(com.acme.T)[1]       | pays
            pays[0: a (b)](com.acme.T)| pays
            """)
    void isReadFromIdsOfJUnit4(String signature, String name) {
        assertThat(TestMethod.of(TestMethodTest.class, VINTAGE.append("test", signature).toString()))
                .isEqualTo(new TestMethod(TOP, name));
    }

    @Test
    void belongsToItsNestedClass() {
        var outer = JUPITER.removeLastSegment().append("class", Outer.class.getName());
        var own = outer.append("nested-class", "Own").append("test-template", "pays(int)")
                .append("test-template-invocation", "#2").toString();
        var inherited = outer.append("nested-class", "Inner").append("method", "ships()").toString();
        assertThat(TestMethod.of(Outer.class, own)).isEqualTo(new TestMethod(Outer.Own.class.getName(), "pays"));
        assertThat(new SuiteClass(TestUnit.ofClass(JupiterTestEngine.class), Outer.class, List.of(own, inherited),
                Map.of(), false,
                Optional.empty(), new SuiteClass.Order(List.of(), Optional.empty())).selected())
                .isEqualTo(Map.of(Outer.Own.class.getName(), List.of("pays"), Base.Inner.class.getName(),
                        List.of("ships"), Outer.class.getName(), List.of("ships")));
    }

    @Test
    void isAnyInAClass() {
        assertThat(TestMethod.of(TestMethodTest.class, JUPITER.toString())).isEqualTo(new TestMethod(TOP, "*"));
    }
}
