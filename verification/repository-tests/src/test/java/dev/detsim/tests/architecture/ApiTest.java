package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.detsim.runner.common.plugin.Knob;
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

/** Compares the API with its snapshot, {@code api.txt}. The members in {@code internal.txt} are public only for detsim's own modules. */
class ApiTest {
    private static final Path FILES = Path.of("src/test/resources/api");
    private static final Path SNAPSHOT = FILES.resolve("api.txt");
    private static final Path NOT_PROMISED = FILES.resolve("internal.txt");
    private static final String WRITE = "mvn -Pquick -pl :repository-tests -am test -Dtest=ApiTest -Dapi.write=true";
    private static final Set<String> PACKAGES =
            Set.of("dev.detsim", "dev.detsim.api", "dev.detsim.check", "dev.detsim.junit", "dev.detsim.runner",
                    "dev.detsim.workload");

    private final Set<String> today = today();

    @Test
    void theSnapshotIsCurrent() throws IOException {
        var api = Stream.concat(today.stream(), facts(SNAPSHOT).filter(OptionalModules::isMissing))
                .filter(notPromised().negate()).sorted().toList();
        if (Boolean.getBoolean("api.write")) {
            Files.write(SNAPSHOT, api);
        }
        assertThat(facts(SNAPSHOT).sorted().toList())
                .as("the API has changed. If that is intended, run [%s]. A removed line needs an upgrade step in the changelog",
                        WRITE)
                .containsExactlyElementsOf(api);
    }

    /** Else a slip in that file would promise what is meant to be left out. */
    @Test
    void whatIsNotPromisedExists() {
        assertThat(facts(NOT_PROMISED)).allSatisfy(
                line -> assertThat(today).anyMatch(Pattern.compile(pattern(line)).asMatchPredicate()));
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
        var knobs = Stream.of(Knob.values()).map(knob -> "knob: " + knob.key() + " " + knob.variable());
        return Stream.concat(classes, knobs).collect(Collectors.toCollection(TreeSet::new));
    }

    /** With all that it is nested in. */
    private static boolean isOpen(Class<?> type) {
        return ApiLines.isOpen(type.getModifiers())
                && (type.getDeclaringClass() == null || isOpen(type.getDeclaringClass()));
    }
}
