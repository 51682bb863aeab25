package shop;

import static org.junit.jupiter.api.Assertions.fail;

import org.junit.jupiter.api.Test;

class NightlyTest {
    @Test
    void needsADatabase() {
        fail("runs only at night");
    }
}
