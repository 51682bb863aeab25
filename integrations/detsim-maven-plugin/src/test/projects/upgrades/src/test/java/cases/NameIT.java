package cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** JUnit 6 would put the argument in quotes. */
class NameIT {
    @ParameterizedTest(name = "reply_{0}")
    @ValueSource(strings = "empty")
    void keepsItsDisplayName(String kind, TestInfo test) {
        assertEquals("reply_" + kind, test.getDisplayName());
    }
}
