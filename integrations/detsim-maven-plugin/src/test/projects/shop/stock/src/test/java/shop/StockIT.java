package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class StockIT {
    @Test
    void eachSaleCounts() throws InterruptedException {
        var stock = new Stock();
        var other = new Thread(stock::sell);
        other.start();
        stock.sell();
        other.join();
        assertEquals(2, stock.sold());
    }
}
