package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class OrderTest {
    @Test
    void findsTheBug() throws Exception {
        Scenarios.price();
    }

    @Test
    void startsEmpty() {
        assertEquals(0, new Shop().sold.get());
    }
}
