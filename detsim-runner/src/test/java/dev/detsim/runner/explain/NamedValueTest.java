package dev.detsim.runner.explain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamedValueTest {
    @Test
    void theShortestListNamesTheValue() {
        assertThat(NamedValue.in("""
                [charges] Expecting ArrayList:
                  ["order-10",
                    "order-11"]
                to contain:
                  ["order-10", "order-11", "order-14"]
                but could not find the following element(s):
                  ["order-14"]""")).contains("order-14");
    }

    @Test
    void withoutAListTheFirstQuotedWordIsTheValue() {
        assertThat(NamedValue.in("key \"user/7\" has the owner \"n2\"")).contains("user/7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "expected: <1> but was: <2>", "\"ok\" is too short to be rare",
        "\"several words here\"", "[\"open"})
    void otherMessagesNameNoValue(String message) {
        assertThat(NamedValue.in(message)).isEmpty();
    }
}
