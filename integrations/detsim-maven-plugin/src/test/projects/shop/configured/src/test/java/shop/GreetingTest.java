package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class GreetingTest {
    @Test
    void greets() {
        assertEquals("hello", System.getProperty("greeting"));
    }

    @Test
    void knowsWhereItIs() {
        assertEquals("7", System.getenv("TILL"));
        assertEquals("Asia/Tokyo", ZoneId.systemDefault().getId());
    }

    @Test
    void hearsTheUser() {
        assertEquals("1", System.getProperty("x"));
    }
}
