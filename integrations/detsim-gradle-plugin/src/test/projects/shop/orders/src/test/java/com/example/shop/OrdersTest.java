package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import org.junit.jupiter.api.Test;

class OrdersTest {
    @Simulation(seeds = 3)
    void aMinuteTakesNoTime(Sim sim) throws Exception {
        Thread.sleep(60_000);
    }

    @Test
    void twoCustomersAtOnce() throws Exception {
        Stock stock = new Stock(2);
        Thread other = new Thread(stock::take);
        other.start();
        stock.take();
        other.join();
        assertEquals(0, stock.left());
    }
}
