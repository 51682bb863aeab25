package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.apache.maven.surefire.group.parse.GroupMatcherParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.tagexpression.TagExpression;

class GroupExpressionTest {
    private static final List<Class<?>> CATEGORIES = List.of(Fast.class, NotSoFast.class, Db.class, Order.class);

    private interface Fast {
    }

    private interface NotSoFast {
    }

    private interface Db {
    }

    private interface Order {
    }

    private static String toTags(String groups) throws Untranslatable {
        return GroupExpression.toTags(groups,
                suffix -> CATEGORIES.stream().map(Class::getName).filter(name -> name.endsWith(suffix)).toList());
    }

    @Provide
    Arbitrary<String> expressions() {
        var values = Combinators.combine(Arbitraries.of("", "", "!", "NOT "),
                Arbitraries.of("Fast", "Db", "Db.class", "Order", "Unknown", Fast.class.getName())).as(String::concat);
        var operators = Arbitraries.of(",", " , ", " OR ", " or ", " || ", " AND ", " and ", " && ");
        return Arbitraries.recursive(() -> values, inner -> Arbitraries.oneOf(
                Combinators.combine(values, operators, inner).as((left, operator, right) -> left + operator + right),
                Combinators.combine(Arbitraries.of("(", "!(", "NOT ("), inner).as((open, text) -> open + text + ")"),
                Combinators.combine(inner, operators, values)
                        .as((left, operator, right) -> "((" + left + ")" + operator + right + ")")),
                0, 4);
    }

    @Property(seed = "106", tries = 300)
    void selectsWhatSurefireSelected(@ForAll("expressions") String groups) throws Exception {
        var surefire = new GroupMatcherParser(groups).parse();
        var tags = TagExpression.parseFrom(toTags(groups)).tagExpressionOrThrow(IllegalArgumentException::new);
        for (int subset = 0; subset < 1 << CATEGORIES.size(); subset++) {
            int bits = subset;
            var categories = IntStream.range(0, CATEGORIES.size()).filter(i -> (bits >> i & 1) != 0)
                    .mapToObj(CATEGORIES::get).toList();
            assertThat(tags.evaluate(categories.stream().map(type -> TestTag.create(type.getName())).toList()))
                    .as("%s", categories).isEqualTo(surefire.enabled(categories.toArray(Class<?>[]::new)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop.Fast & !shop.Db", "(a | b) & c", "none()"})
    void aTagExpressionStays(String tags) throws Untranslatable {
        assertThat(toTags(tags)).isEqualTo(tags);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fast AND", "(Fast", "!", "Fast,,Db"})
    void aMalformedExpressionIsNamed(String groups) {
        assertThatThrownBy(() -> toTags(groups)).isInstanceOf(Untranslatable.class).hasMessageContaining(groups);
    }

    @ParameterizedTest
    @CsvSource({"'', false", "'fast, db.*', false", "fast && db, true", "!db, true", "fast or db, true"})
    void onlyCommasAreNoOperators(String groups, boolean hasOperators) {
        assertThat(GroupExpression.hasOperators(groups)).isEqualTo(hasOperators);
    }
}
