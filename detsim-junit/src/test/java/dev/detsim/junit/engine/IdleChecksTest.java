package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.plugin.OptionValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleChecksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # result | option           | value  | typed | has a parent | type that a class names
            error    | detsim.enumerate | faults | true  | false        | java/lang/Object
            error    | detsim.races     | fail   | true  | false        | java/lang/Object
            error    | detsim.seeds     | 1000   | true  | false        | java/lang/Object
            warning  | detsim.enumerate | faults | false | false        | java/lang/Object
            warning  | detsim.check     | 1%     | true  | true         | java/lang/Object
            warning  | detsim.enumerate | faults | true  | false        | dev/detsim/junit/Simulation
            nothing  | detsim.enumerate | faults | true  | false        | dev/detsim/runner/SeedSweep
            nothing  | detsim.enumerate | off    | true  | false        | java/lang/Object
            nothing  | detsim.races     | off    | true  | false        | java/lang/Object
            """)
    void aCheckThatCannotRunAnywhereIsAnError(String expected, String option, String value, boolean isTyped,
            boolean hasParent, String type, @TempDir Path root) throws IOException {
        Path module = Files.createDirectory(root.resolve("module"));
        Files.writeString(module.resolve("Sample.class"), type);
        Files.writeString(root.resolve(hasParent ? "pom.xml" : "notes.txt"), "");
        var checks = new IdleChecks(new OptionValues(List.of(Map.of(option, value))),
                isTyped ? "test -D" + option + "=" + value : "test", module, List.of(module));

        var results = new ArrayList<String>();
        try {
            checks.report(warning -> results.add("warning " + warning));
        } catch (IllegalArgumentException error) {
            results.add("error " + error.getMessage());
        }

        assertThat(results).hasSize(expected.equals("nothing") ? 0 : 1)
                .allSatisfy(result -> assertThat(result).startsWith(expected).contains(option, "-Ddetsim.all=true"));
    }
}
