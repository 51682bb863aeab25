package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DirectTest {
    @Test
    void plain() throws Exception {
        Files.writeString(Path.of("plain.txt"),
                Runtime.version().feature() + " " + Test.class.getPackage().getImplementationVersion());
    }

    @Simulation
    void sellsOnce(Sim sim) throws Exception {
        assertEquals(0, new Seats().bookTwice());
    }
}
