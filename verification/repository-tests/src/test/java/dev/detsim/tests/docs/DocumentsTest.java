package dev.detsim.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DiskError;
import dev.detsim.DiskProfile;
import dev.detsim.FaultKind;
import dev.detsim.Partition;
import dev.detsim.core.plan.PlanText;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.StoredOptions;
import dev.detsim.runner.option.Form;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the manual's lists of options, faults and classes against the code. {@link ManualTest} checks the text. */
class DocumentsTest {
    private static final String REWRITES = "detsim-agent/src/main/resources/dev/detsim/agent/rewrites/";
    private static final String OPTIONS = "docs/reference/options.md";

    @Test
    void everyOptionIsDocumentedAsItIs() {
        assertThat(Repository.text(OPTIONS).lines())
                .containsAll(Arrays.stream(Knob.values()).map(DocumentsTest::row).toList());
    }

    /** These tests are in other modules, so the pages' code is compared with their sources. */
    @ParameterizedTest
    @ValueSource(strings = {"guides/postgresql", "guides/kafka", "guides/native-servers", "guides/frameworks"})
    void theCodeOfAPageIsThatOfATest(String page) {
        String tests =
                Repository.sources().stream()
                        .filter(file -> file.toString()
                                .matches(".*/(services|example-orders|example-spring|detsim-kafka|systems)/.*"))
                        .map(Repository::text).collect(Collectors.joining()).replaceAll("\\s", "");

        assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(Repository.text("docs/" + page + ".md"))
                .results()
                .map(block -> block.group(1).replaceAll("\\s", ""))).isNotEmpty().allMatch(tests::contains);
    }

    @Test
    void everyFaultIsDocumented() {
        assertThat(Repository.text("docs/reference/faults.md")).contains(
                Stream.of(FaultKind.values(), DiskError.values(), DiskProfile.values(), Partition.values())
                        .flatMap(Arrays::stream).map(constant -> "`" + constant + "`").toList());
    }

    @Test
    void everyQuotedErrorMessageIsInTheSources() {
        var fragment = Pattern.compile("(?m)^\\| `([^`]+)`");
        String page =
                Repository.text("docs/reference/errors.md").replaceFirst("(?s)## Setup errors from other tools.*?##",
                        "");
        String sources = Repository.sources().stream().filter(file -> file.toString().matches(".*/src/(main|entry)/.*"))
                .map(Repository::text).collect(Collectors.joining());

        assertThat(fragment.matcher(page).results().map(found -> found.group(1))).isNotEmpty()
                .allMatch(sources::contains);
    }

    @Test
    void thePlanExamplesCanBeRead() {
        List<String> examples = Pattern.compile("(?ms)^```\n((?:format|delay|fault|cut) .*?)^```")
                .matcher(Repository.text("docs/guides/fix-a-bug.md")
                        + Repository.text("docs/contributing/plan-format.md"))
                .results().map(block -> block.group(1)).toList();

        assertThat(examples).hasSize(4);
        String plan = String.join("", examples);
        assertThat(PlanText.of(PlanText.parse(plan)).lines()).containsAll(plan.lines().toList());
    }

    /** Each name that the code reads is listed as an option or as a former name, and causes no error about an unknown name. */
    @ParameterizedTest
    @MethodSource("names")
    void everyNameInTheCodeIsDocumentedAndKnown(String name) {
        String key = Arrays.stream(Knob.values()).filter(option -> option.variable().equals(name)).map(Knob::key)
                .findFirst().orElse(name);
        assertThat(Repository.text(OPTIONS) + Repository.text("docs/upgrading.md"))
                .contains("`" + key + "`");
        var current = StoredOptions.upgrade(Map.of(name, ""));
        assertThat(Knobs.read(new KnobSource(_ -> Optional.empty(), current.keySet(), current)).nameErrors())
                .noneMatch(error -> error.contains("is not a detsim option"));
    }

    static Stream<String> names() {
        var name = Pattern.compile("\"(detsim\\.[a-zA-Z]+|DETSIM_[A-Z_]+)\"");
        return Repository.sources().stream()
                .filter(file -> file.toString().matches(".*/detsim-\\w+/src/(main|entry)/.*"))
                .flatMap(file -> name.matcher(Repository.text(file)).results()).map(found -> found.group(1)).distinct();
    }

    private static String row(Knob knob) {
        return "| `%s` | %s | %s | %s |".formatted(knob.key(), knob.meaning(),
                Form.of(knob).expected().replace(Form.DURATION.expected(), "a duration"), knob.initially());
    }

    @ParameterizedTest
    @MethodSource("areas")
    void everyAreaOfTheTableIsDescribed(String area) {
        assertThat(Repository.text("docs/contributing/intercepted-calls.md")).contains("`" + area + "`");
    }

    static Stream<String> areas() {
        return Repository.text(REWRITES + "index.txt").lines().filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" ")[0]);
    }

    /** The map of the code would be worse than none if it led to classes that are gone. */
    @Test
    void everyClassOfTheArchitectureExists() {
        Set<String> classes = Repository.sources().stream()
                .map(file -> file.getFileName().toString().replace(".java", "")).collect(Collectors.toSet());
        var named = Pattern.compile("`([A-Z]\\w+)(\\.\\w+)*`");
        assertThat(named.matcher(Repository.text("docs/contributing/architecture.md")).results()
                .map(name -> name.group(1)))
                .hasSizeGreaterThan(50).isSubsetOf(classes);
    }
}
