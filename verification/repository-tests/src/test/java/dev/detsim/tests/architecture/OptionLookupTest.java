package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No module looks an option up by its exact name. This test reads sources, because the build plugins are not always compiled. */
class OptionLookupTest {
    private static final Pattern PRODUCT = Pattern.compile("(integrations/)?detsim-[^/]+/src/(main|entry)/.*");
    private static final String LITERAL = "\"(?:detsim\\.|DETSIM_)[\\w.]*\"";
    private static final Pattern CONSTANT = Pattern.compile("String (\\w+) =\\s+" + LITERAL + ";");
    private static final String EXACT = "getProperty|getenv|getBoolean|getOrDefault|containsKey|\\w+PrefixedBy";

    @Test
    void everyOptionIsReadThroughTheLookup() {
        Map<Path, String> sources = Repository.sources().stream()
                .filter(file -> PRODUCT.matcher(Repository.ROOT.relativize(file).toString()).matches())
                .collect(Collectors.toMap(file -> file, Repository::text));
        List<String> shared = sources.entrySet().stream().flatMap(source -> constants(source.getValue())
                .map(name -> source.getKey().getFileName().toString().replace(".java", "\\.") + name)).toList();

        assertThat(shared).contains("ShareList\\.PROPERTY");
        assertThat(sources.entrySet().stream().flatMap(
                source -> exactReads(source.getValue(), shared)
                        .map(read -> source.getKey().getFileName() + ": " + read)))
                .as("read options with OptionLookup or OptionValues, which accept every spelling")
                // An unsupported JUnit cannot list its parameters.
                .containsExactly("SkipOption.java: .get(KEY)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"System.getProperty(\"detsim.jdk\")", "System.getenv().get(\"DETSIM_JDK\")",
        "String KEY = \"detsim.jdk\"; parameters.get(KEY)", "System.getProperty(ShareList.PROPERTY, \"\")",
        "providers.systemPropertiesPrefixedBy(\"detsim.\")", "Stream.of(\"DETSIM_ALL\").map(System::getenv)"})
    void anExactReadIsFound(String source) {
        assertThat(exactReads(source, List.of("ShareList\\.PROPERTY"))).isNotEmpty();
    }

    private static Stream<String> constants(String source) {
        return CONSTANT.matcher(source).results().map(constant -> constant.group(1));
    }

    /** {@code OptionValues} has a method {@code get}, too. Its instances are called {@code options}, {@code values} or {@code given}. */
    private static Stream<String> exactReads(String source, List<String> shared) {
        String names = Stream.of(Stream.of(LITERAL), constants(source), shared.stream()).flatMap(each -> each)
                .collect(Collectors.joining("|", "(?:", ")"));
        String get = "(?<!options|values|given|\\))\\.get|(?:getenv|getProperties|Parameters)\\(\\)\\.get";
        return Pattern.compile("\\b(?:" + EXACT + "|" + get + ")\\(\\s*" + names + "[,)]|" + LITERAL
                + "[^;]*System::get(?:env|Property)").matcher(source).results().map(MatchResult::group);
    }
}
