package dev.detsim.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class TestMethodsTest {
    /** Members of a class that are no tests of it. */
    private static final List<String> OTHER_MEMBERS = List.of("    @TempDir\n    Path folder = create();\n",
            "    @BeforeEach\n    void prepare() {\n    }\n",
            "    /** Not a {@code @Test}. */\n    void helper() {\n    }\n",
            "    @Tag(\"slow\")\n    static class Sample {\n        @Test\n        void nested() {\n        }\n    }\n",
            "    String source = \"\"\"\n    @Test\n    void quoted() {\n    }\n    \"\"\";\n");
    private static final Map<Tier, String> TAGS =
            Map.of(Tier.FAST, "", Tier.SLOW, "@Tag(\"slow\")\n", Tier.LONG,
                    "@" + LongTest.class.getSimpleName() + "\n");

    record Method(String annotations, Tier tier, String before) {
    }

    @Provide
    Arbitrary<List<Method>> methods() {
        return Arbitraries
                .of("@Test", "@org.junit.jupiter.api.Test", "@TwinTest(seeds = 3)", "@Simulation", "@Property",
                        "@Example", "@TestFactory", "@ParameterizedTest\n@CsvSource({\"a(b)\",\n    \"c\"})")
                .flatMap(annotations -> Arbitraries.of(Tier.class).flatMap(
                        tier -> Arbitraries.of(OTHER_MEMBERS).map(before -> new Method(annotations, tier, before))))
                .list().ofMaxSize(6);
    }

    @Example
    void anAnnotationTypeHasNoTests() {
        assertThat(TestMethods.in("@TestTemplate\npublic @interface TwinTest {\n    int seeds();\n}\n", Tier.FAST))
                .isEmpty();
    }

    @Property(seed = "1", tries = 200)
    void eachTestHasTheHighestTierOfItsModuleItsClassAndItself(@ForAll("methods") List<Method> methods,
            @ForAll Tier ofClass, @ForAll Tier ofModule) {
        var source = new StringBuilder(TAGS.get(ofClass) + "final class SomeTest {\n");
        var expected = new TreeMap<String, Tier>();
        for (Method method : methods) {
            String name = "test" + expected.size();
            source.append(method.before).append((TAGS.get(method.tier) + method.annotations
                    + "\nvoid " + name + "(int value) {\n    check(value);\n}").indent(4));
            expected.put(name, Collections.max(List.of(method.tier, ofClass, ofModule)));
        }

        assertThat(TestMethods.in(source + "}\n", ofModule)).isEqualTo(expected);
    }
}
