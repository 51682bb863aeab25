package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Leaves the state that makes {@link OrderTest} fail. */
class SaleTest {
    @Test
    void lowersThePrice() {
        assertEquals(7, Shop.salePrice());
    }
}
