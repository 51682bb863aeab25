package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.junit.Simulation;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest(classes = Seats.class)
class ComposedTest {
    @Autowired
    Seats seats;

    @Simulation
    void sellsOnce() throws Exception {
        assertEquals(0, seats.bookTwice());
    }
}
