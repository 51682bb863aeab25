package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class StockTest {
    @Test
    void sellsEachPieceOnce() throws Exception {
        System.out.println("StockTest on " + Runtime.version().feature() + " with JUnit "
                + Test.class.getPackage().getImplementationVersion());
        Stock stock = new Stock(Integer.getInteger("shop.pieces"));
        Thread other = new Thread(stock::take);
        other.start();
        stock.take();
        other.join();
        assertEquals(0, stock.left());
    }

    @Test
    void succeedsNever() {
        throw new AssertionError("left out by the filter of the build file");
    }
}
