package dev.detsim.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.schedule.SearchStrategy;
import dev.detsim.junit.Simulation;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.Upgrade;
import dev.detsim.runner.finding.Check;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the tables of the reference against the types that hold the same lists. */
@NullMarked
class ReferenceTablesTest {
    @Test
    void noOptionIsListedThatDoesNotExist() {
        assertThat(firstColumn("reference/options", "| Option | Meaning |"))
                .containsExactlyInAnyOrderElementsOf(names(Knob.values(), Knob::key));
    }

    @Test
    void theAttributesOfTheAnnotation() {
        assertThat(firstColumn("reference/api", "| Attribute |"))
                .containsExactlyInAnyOrderElementsOf(methodsOf(Simulation.class));
    }

    @ParameterizedTest
    @ValueSource(classes = {Sim.class, Node.class})
    void theMethodsOf(Class<?> type) {
        String pages = page("reference/api") + page("reference/faults");

        assertThat(methodsOf(type)).isNotEmpty()
                .allSatisfy(
                        method -> assertThat(pages).withFailMessage(method).containsPattern("[`.]" + method + "\\("));
    }

    @Test
    void theStrategies() {
        assertThat(firstColumn("contributing/architecture", "| Strategy |"))
                .isEqualTo(names(SearchStrategy.values(), strategy -> lowerCase(strategy).replace('_', '-')));
    }

    @Test
    void theChecksInTheirOrder() {
        assertThat(firstColumn("reference/verdicts", "| Check |")).isEqualTo(names(Check.values(), Check::toString));
    }

    @Test
    void theClassesOfFailureInTheirOrder() {
        assertThat(firstColumn("guides/existing-suites", "| Class |"))
                .isEqualTo(names(Diagnosis.Category.values(), category -> category.alone().text()));
    }

    @Test
    void theOptionsOfPlans() {
        assertThat(page("contributing/plan-format"))
                .contains(names(PlanSettings.Option.values(), option -> "`option " + lowerCase(option) + " "));
    }

    @Test
    void theUpgradedLibraries() {
        List<List<String>> rows = rows("reference/builds", "| Library | Replaced versions |");

        assertThat(rows).hasSameSizeAs(Upgrade.values());
        var upgrades = List.of(Upgrade.values());
        for (Upgrade upgrade : upgrades) {
            List<String> row = rows.get(upgrades.indexOf(upgrade));
            String oldestWorking = row.get(1).replace("Before ", "");
            String older = Pattern.compile("\\d+$").matcher(oldestWorking)
                    .replaceFirst(last -> Integer.toString(Integer.parseInt(last.group()) - 1));
            assertThat(upgrade.replacementOf(older)).as("%s", row).hasValue(row.get(2));
            assertThat(upgrade.replacementOf(oldestWorking)).as("%s", row).isEmpty();
        }
    }

    @Test
    void eachPlatformHasOneOfThreeStatuses() {
        List<String> statuses = firstColumn("reference/compatibility", "| Status |");

        assertThat(statuses).containsExactly("Checked by CI", "Tried once", "Untried");
        assertThat(Stream.of("| Platform |", "| JDK that runs simulations |")
                .flatMap(header -> rows("reference/compatibility", header).stream()).map(row -> row.get(1)))
                .hasSameElementsAs(statuses);
    }

    private static <T> List<String> names(T[] constants, Function<T, String> name) {
        return Stream.of(constants).map(name).toList();
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static List<String> methodsOf(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> !method.isSynthetic())
                .map(Method::getName).distinct().toList();
    }

    private static String page(String name) {
        return Repository.text("docs/" + name + ".md");
    }

    private static List<String> firstColumn(String page, String header) {
        return rows(page, header).stream().map(row -> row.getFirst().replace("`", "")).toList();
    }

    /** Returns the rows of all tables of a page that begin with this header. */
    private static List<List<String>> rows(String page, String header) {
        return Stream.of(page(page).split("\n\n", -1)).filter(block -> block.startsWith(header))
                .flatMap(table -> table.lines().skip(2))
                .map(row -> Stream.of(row.substring(1).split("\\|", -1)).map(String::strip).toList()).toList();
    }
}
