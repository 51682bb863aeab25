package shop;

import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

/** Quarkus leaves this class on the class path. */
class StockTest {
    @Test
    void anEmptyStockSellsNothing() {
        assertFalse(new Stock().take());
    }
}
