package dev.detsim.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What other frameworks add to Jupiter works in worlds, too: each test has the verdict of a plain JVM, in the same order. */
class FrameworksTest {
    @ParameterizedTest
    @ValueSource(strings = {"WithSpring", "WithMockito"})
    void hasTheVerdictsOfAPlainJvm(String name) throws IOException, InterruptedException {
        var types = List.of("dev.detsim.suites.frameworks." + name);
        assertThat(SuiteJvm.verdicts(types, SuiteJvm.IN_WORLDS)).isEqualTo(SuiteJvm.verdicts(types, List.of()))
                .anyMatch(line -> line.startsWith("FAILED")).anyMatch(line -> line.startsWith("SUCCESSFUL"));
    }
}
