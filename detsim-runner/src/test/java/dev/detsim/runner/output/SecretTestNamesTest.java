package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.Json;
import dev.detsim.runner.common.exchange.SummaryRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** JUnit 4, Spock and other engines put the values of parameters into the name of a test. */
class SecretTestNamesTest {
    private static final String SECRET = "stockroom";

    private record Sample(Class<?> type, Optional<String> method) implements Subject {
        @Override
        public SimBody body() {
            return _ -> {};
        }
    }

    @BeforeEach
    void learnSecret() {
        Secrets.learn("DB_PASSWORD", SECRET);
    }

    @AfterEach
    void forgetSecret() {
        Secrets.forget();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.LoginTest.logsIn[0: ann, stockroom]", "a.LoginSpec[logs in with stockroom]",
        "a.LoginTest.logsIn(stockroom)", "a.LoginTest.logsIn[password=stockroom2]",
        "a.LoginTest.logsIn :: java.lang.AssertionError: rejected stockroom"})
    void noOutputShowsAParameter(String name) {
        assertThat(List.of(Json.line(Map.of("test", name)), Json.line(Map.of("failed", List.of(name))),
                new SummaryRow(SummaryRow.Section.FAILED, name, 1, "").line(),
                FileNames.of(new Sample(getClass(), Optional.empty()), name)))
                .allSatisfy(output -> assertThat(output).contains("a.Login").doesNotContain(SECRET));
    }

    @Test
    void aClassOrMethodThatEqualsASecretStaysWhole() {
        Secrets.learn("DB_SECRET", "StockroomTest");
        var row = new SummaryRow(SummaryRow.Section.FAILED, "a.StockroomTest.run(String)[StockroomTest]", 1, "");
        assertThat(SummaryRow.parse(row.line()).subject()).isEqualTo("a.StockroomTest.run(String)[***]");
    }
}
