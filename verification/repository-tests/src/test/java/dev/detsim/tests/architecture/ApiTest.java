package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.detsim.runner.option.Knob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What was offered once stays: {@code format-1.txt}, and the file of each release, list what it added, and never change. What is
 * new since then is in {@code next.txt}, which a release renames. What is public and not promised is in {@code not-promised.txt}.
 */
class ApiTest {
    private static final Path FILES = Path.of("src/test/resources/api");
    private static final Path NEXT = FILES.resolve("next.txt");
    private static final Path NOT_PROMISED = FILES.resolve("not-promised.txt");
    private static final String WRITE = "mvn -Pquick -pl :repository-tests -am test -Dtest=ApiTest -Dapi.write=true";
    private static final Set<String> PACKAGES =
            Set.of("dev.detsim", "dev.detsim.api", "dev.detsim.check", "dev.detsim.junit", "dev.detsim.runner",
                    "dev.detsim.workload");

    private final Set<String> today = today();
    private final Set<String> promised = promised();

    @Test
    void nothingPromisedIsGone() {
        assertThat(promised)
                .filteredOn(fact -> !isDuty(fact) && !today.contains(fact) && !OptionalModules.isMissing(fact))
                .as("what users may have written down, and would no longer compile, link or be understood:"
                        + " keep it, deprecated, and let it forward to what is new")
                .isEmpty();
    }

    /** A new abstract method, or an attribute without a default, breaks each class that was written before it. */
    @Test
    void usersHaveNothingMoreToWrite() {
        assertThat(today).filteredOn(fact -> isDuty(fact) && !promised.contains(fact) && isOfOldType(fact))
                .as("what users of these types would have to add: give it a default").isEmpty();
    }

    @Test
    void whatIsNewIsWrittenDown() throws IOException {
        var isNew = Stream.concat(today.stream(), facts(NEXT).filter(OptionalModules::isMissing))
                .filter(fact -> !promised.contains(fact)).filter(notPromised().negate()).sorted().toList();
        if (Boolean.getBoolean("api.write")) {
            Files.write(NEXT, isNew);
        }
        assertThat(facts(NEXT).sorted().toList())
                .as("%s: what users can name is another than it says. If that is meant, write it anew and commit it: %s",
                        NEXT.getFileName(), WRITE)
                .containsExactlyElementsOf(isNew);
    }

    /** Else a slip in that file would promise what is meant to be left out. */
    @Test
    void whatIsNotPromisedExists() {
        assertThat(facts(NOT_PROMISED)).allSatisfy(
                line -> assertThat(today).anyMatch(Pattern.compile(pattern(line)).asMatchPredicate()));
    }

    private static boolean isDuty(String fact) {
        return fact.contains(": " + ApiLines.DUTY);
    }

    private boolean isOfOldType(String fact) {
        var type = fact.substring(0, fact.indexOf(": ") + 2);
        return promised.stream().anyMatch(old -> old.startsWith(type));
    }

    private static Predicate<String> notPromised() {
        return Pattern.compile(facts(NOT_PROMISED).map(ApiTest::pattern).collect(Collectors.joining("|")))
                .asMatchPredicate();
    }

    /** Of {@code TYPE: MEMBER MEMBER}, or {@code TYPE} for all that it has. */
    private static String pattern(String line) {
        var parts = line.split(": ");
        return Pattern.quote(parts[0]) + ": "
                + (parts.length == 1 ? ".*" : "(.* )?(" + parts[1].replace(' ', '|') + ")(\\(| = ).*");
    }

    private static Set<String> promised() {
        try (var files = Files.list(FILES)) {
            return files.filter(file -> !file.equals(NEXT) && !file.equals(NOT_PROMISED)).flatMap(ApiTest::facts)
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<String> facts(Path file) {
        try {
            return Files.readAllLines(file).stream().filter(line -> !line.isBlank() && !line.startsWith("#"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> today() {
        var classes = Stream.concat(Product.CLASSES.stream().filter(type -> PACKAGES.contains(type.getPackageName()))
                .<Class<?>>map(JavaClass::reflect), OptionalModules.classes()).filter(ApiTest::isOpen)
                .flatMap(ApiLines::of);
        var knobs = Stream.of(Knob.values()).flatMap(knob -> knob.keys().stream())
                .map(key -> "knob: " + key + " " + Knob.variable(key));
        return Stream.concat(classes, knobs).collect(Collectors.toCollection(TreeSet::new));
    }

    /** With all that it is nested in. */
    private static boolean isOpen(Class<?> type) {
        return ApiLines.isOpen(type.getModifiers())
                && (type.getDeclaringClass() == null || isOpen(type.getDeclaringClass()));
    }
}
