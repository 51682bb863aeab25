package dev.detsim.tests.bugs.flaky;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Collections;

/** Two tests that run in any order: one leaves a static default behind, and the other expects none. */
final class TestOrder {
    private static String client = "default";

    private TestOrder() {
    }

    static void flaky() {
        run(TestOrder::setsAnother, TestOrder::expectsTheDefault);
    }

    static void steady() {
        run(TestOrder::setsAnother, () -> {
            client = "default";
            expectsTheDefault();
        });
    }

    private static void run(Runnable... tests) {
        Collections.shuffle(Arrays.asList(tests));
        Arrays.asList(tests).forEach(Runnable::run);
    }

    private static void setsAnother() {
        client = "mine";
        assertEquals("mine", client);
    }

    private static void expectsTheDefault() {
        assertEquals("default", client);
    }
}
